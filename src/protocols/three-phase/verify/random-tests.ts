/**
 * Random tests for three-phase commit, using the faults that each variant tolerates. The plain variants get only
 * crashes, because 3PC assumes that a timeout proves a crash. The quorum-based variants get all faults. The naive
 * variant tolerates only crashes of one site, between steps.
 */
import { Rng } from '#base/rng.ts';
import { DEEP_FAULTS, type DeepTests } from '#model/deep-tests.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { RuleId } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { repairAll, stopLoads } from '#protocols/shared/kit/verify/repair.ts';
import { FAULT_NAMES, withFaults } from '#protocols/shared/kit/verify/faults.ts';
import { VARIANTS, type Variant } from '#protocols/three-phase/node/settings.ts';
import { threePhaseAudit } from './audit.ts';

const ENDS = 14_000;
/** When the faults end and all sites are restarted, so that all can decide. */
const CALM = 6_000;

/** Conflicting transactions, and one that is rejected. */
const COMMANDS = [
  'put x 1; put y 2; put z 3',
  'add x 5; add y 5',
  'transfer x y 2',
  'get x; get z',
  'put z 7',
  'check x 1; add y 1',
  'transfer y z 1000',
];

export function randomThreePhase(
  seed: number,
  off: readonly RuleId[] = [],
  only: readonly Variant[] = VARIANTS,
): RandomTest {
  const rng = new Rng(seed * 7919 + 3);
  const variant = rng.pick(only);
  const counting = variant === 'quorum' || variant === 'e3pc';
  const servers = Array.from({ length: rng.pick([2, 3, 4, 4, 5, 5]) }, (_, i) => `n${i + 1}`);
  const clients = Array.from({ length: 1 + rng.below(3) }, (_, i) => `c${i + 1}`);
  const rough = {
    latency: [1, 5 + rng.below(44)] as const,
    loss: counting && rng.once(2) ? 0.05 : 0,
    duplicate: rng.once(2) ? 0.1 : 0,
    reorder: !rng.once(4),
  };
  const plan = clients.map((node, i): Planned => [
    10 + i,
    { type: 'request', node, command: `workload ${60 + rng.below(300)}ms` },
  ]);
  const network = rng.once(2) ? DEFAULT_NETWORK : rough;
  const config = {
    variant,
    retryAfter: 400,
    giveUpAfter: rng.pick([800, 3_000]),
    lockWait: rng.pick([50, 200]),
    ...(counting ? quorumsOf(rng, servers.length) : {}),
  };
  const scenario: Scenario = { protocol: 'three-phase', servers, clients, seed, off, disks: {}, network, plan, config };
  const faults = counting ? FAULT_NAMES : variant === 'naive' ? [] : (['crash', 'crashLeader'] as const);
  const every = rng.pick([60, 200, 500]);
  const faulty = withFaults(scenario, seed, { faults, every, until: CALM - 1, commands: COMMANDS }).plan;
  const falls = variant === 'naive' ? fallsOf(rng, rng.pick(servers)) : [];
  const all = [...faulty, ...falls, ...repairAll(CALM * 2, servers), ...stopLoads(CALM, clients)];
  // Only torn steps let a coordinator crash between two messages, which the naive variant does not tolerate.
  const tears = seed % 3 === 0 && variant !== 'naive' ? 60 : 0;
  return { scenario: { ...scenario, plan: all.toSorted(([a], [b]) => a - b) }, until: ENDS, tears };
}
randomThreePhase.audit = threePhaseAudit;
randomThreePhase.deep = {
  faults({ config: { variant } }) {
    if (variant === 'quorum' || variant === 'e3pc') return DEEP_FAULTS;
    return variant === 'naive' ? ['client-crash'] : ['crash', 'torn-step', 'client-crash'];
  },
  administration: () => ['vote no'],
} satisfies DeepTests;

/** Picks overlapping quorums of any size, often the defaults. */
function quorumsOf(rng: Rng, count: number): Scenario['config'] {
  const Vc = 1 + rng.below(count);
  return rng.pick([{}, {}, { Vc }, { Va: Vc }, { Vc, Va: count + 1 - Vc }, { Vc: count, Va: count }]);
}

/** Repeatedly crashes and restarts one site. */
function fallsOf(rng: Rng, victim: string): readonly Planned[] {
  const plan: Planned[] = [];
  for (let at = 200 + rng.below(600); at < CALM - 1_500; at += 900 + rng.below(900)) {
    plan.push([at, parse(`crash ${victim}`)], [at + 20 + rng.below(800), parse(`restart ${victim}`)]);
  }
  return plan;
}
