/** What an operator does about servers that will not return. */
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import type { RaftProperty } from '#protocols/raft/verify/properties.ts';
import { FIXED_LATENCY, servers, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

const cluster = { servers: servers(3), network: FIXED_LATENCY, config: { sessions: false } };

export const RECOVERY_SPECS = {
  /** The old member is removed first, as etcd requires. */
  'replace-member': {
    ...cluster,
    unvaried: true,
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      300ms  crash n3
      400ms  server n4 at n1
      450ms  request c1>n1 remove n3
      600ms  request c1>n1 add n4
      800ms  crash n2
      900ms  request c1>n1 put y 2`,
    until: 1_200,
  },
  /** n1 and n2 commit x = 2 while n3 is down. */
  'forced-recovery': {
    ...cluster,
    unvaried: true,
    plan: `
      20ms   fire n1 election
      200ms  request c1>n1 put x 1
      300ms  crash n3
      350ms  request c1>n1 put x 2
      500ms  crash n1,n2
      550ms  restart n3
      650ms  request n3 force-new-cluster
      750ms  request c1>n3 get x`,
    until: 1_000,
  },
} satisfies { readonly [id: string]: PresetSpec<RaftRule, RaftProperty> };
