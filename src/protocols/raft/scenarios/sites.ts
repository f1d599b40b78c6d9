/** Clusters in several sites, with etcd's timeouts. The round trips are examples, and not measurements. */
import { LOCAL_LATENCY, type Sites } from '#model/sites.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import type { RaftProperty } from '#protocols/raft/verify/properties.ts';
import type { PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

/** The client, c1, is in the first site. */
function clusterIn(sites: { readonly [site: string]: readonly string[] }, roundTrips: Sites['roundTrips']) {
  const places = Object.entries(sites).flatMap(([site, ids]) => ids.map((id) => [id, site] as const));
  return {
    servers: places.map(([id]) => id),
    sites: { of: { ...Object.fromEntries(places), c1: places[0]![1] }, roundTrips },
    network: { ...DEFAULT_NETWORK, latency: LOCAL_LATENCY },
    config: {
      electionTimeout: 1_000,
      heartbeat: 100,
      strictPreVote: false,
      followers: 'forward',
      retryAfter: 1_000,
      giveUpAfter: 7_000,
      sessions: false,
    },
  };
}

const THREE_REGIONS = clusterIn(
  { Frankfurt: ['fra-1', 'fra-2'], Dublin: ['dub-1', 'dub-2'], Virginia: ['iad-1'] },
  { 'Frankfurt>Dublin': 25, 'Frankfurt>Virginia': 90, 'Dublin>Virginia': 70 },
);

export const SITE_SPECS = {
  'three-regions': {
    ...THREE_REGIONS,
    plan: `
      20ms   fire dub-1 election
      300ms  request c1>dub-1 put x 1
      600ms  crash zone:Dublin
      2500ms request c1>fra-1 put x 2`,
    until: 2_800,
  },
  'two-data-centres': {
    ...clusterIn({ Main: ['main-1', 'main-2', 'main-3'], Standby: ['sb-1', 'sb-2'] }, { 'Main>Standby': 10 }),
    plan: `
      20ms  fire main-1 election
      200ms crash zone:Standby
      300ms request c1>main-1 put x 1
      400ms restart zone:Standby
      700ms crash zone:Main
      800ms request c1>sb-1 put x 2`,
    until: 2_400,
  },
  'far-leader': {
    ...THREE_REGIONS,
    plan: `
      20ms   fire fra-1 election
      300ms  request c1>fra-1 put x 1
      500ms  request c1>fra-1 transfer iad-1
      1000ms request c1>iad-1 put x 1`,
    until: 1_300,
  },
} satisfies { readonly [id: string]: PresetSpec<RaftRule, RaftProperty> };
