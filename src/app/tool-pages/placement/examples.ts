/** Example plans for the placement tool. Their descriptions are in the strings file, keyed by id. */
import { completeSettings } from '#placement/build.ts';
import { givenRingOf } from '#placement/lab/keys.ts';
import { newMembers, type Plan } from '#placement/lab/plan.ts';
import { member, type Member } from '#placement/placement.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';

export interface Example {
  readonly id: ExampleId;
  readonly plan: Plan;
}

export const EXAMPLE_IDS = [
  'first',
  'exercise',
  'article-ring',
  'article-modulo',
  'virtual-nodes',
  'weights',
  'memcached',
  'cassandra',
  'redis',
  'kafka',
  'nginx',
  'maglev',
  'jump',
  'rendezvous',
  'bounded',
  'dynamo',
  'sequential',
  'directory',
  'racks',
] as const;
export type ExampleId = (typeof EXAMPLE_IDS)[number];

const UNIFORM = { kind: 'uniform', count: 10_000, seed: 1 } as const;
const SEQUENTIAL = { kind: 'sequential', count: 10_000, seed: 1 } as const;
const ZIPF = { kind: 'zipf', count: 20_000, seed: 1, distinct: 5_000, exponent: 1.1 } as const;

const names = (...ids: readonly string[]): readonly Member[] => ids.map((id) => member(id));
const nodes = (count: number, racks = 0): readonly Member[] => newMembers([], count, racks);
const joins = (id: string): Plan['changes'][number] => ({ type: 'add', member: member(id) });

const plan = (parts: Partial<Plan> & Pick<Plan, 'panes'>): Plan => ({
  members: nodes(5),
  changes: [],
  keys: UNIFORM,
  replicas: 1,
  apart: 'nothing',
  ...parts,
});
const pane = (scheme: string, settings: Plan['panes'][0]['settings'] = {}): Plan['panes'][0] => ({ scheme, settings });

export const EXERCISE_PLAN: Plan = plan({
  members: ['A', 'B', 'C', 'D'].map((id, index) => member(id, { positions: [16 * index] })),
  keys: { kind: 'pasted', keys: ['5', '20', '40', '60'], ring: { size: 64, positions: [5, 20, 40, 60] } },
  panes: [pane('ring', { points: 1 })],
});

const PLANS: { readonly [id in ExampleId]: Plan } = {
  first: plan({ replicas: 3, panes: [pane('ring', { points: 20 }), pane('mod')] }),
  exercise: EXERCISE_PLAN,
  'article-ring': plan({
    members: names('node1', 'node2', 'node3'),
    keys: SEQUENTIAL,
    panes: [pane('seed-ring'), pane('seed-ring-clockwise')],
  }),
  'article-modulo': plan({
    members: nodes(100),
    keys: { ...SEQUENTIAL, count: 100_000 },
    panes: [pane('seed-md5'), pane('jump')],
    changes: [joins('n101')],
  }),
  'virtual-nodes': plan({ members: nodes(10), panes: [pane('ring', { points: 1 }), pane('ring', { points: 100 })] }),
  weights: plan({
    members: [member('small'), member('large', { weight: 3 }), member('medium', { weight: 2 })],
    panes: [pane('rendezvous'), pane('ring')],
  }),
  memcached: plan({
    members: names('10.0.1.1:11211', '10.0.1.2:11211', '10.0.1.3:11211', '10.0.1.4:11211'),
    panes: [pane('ketama'), pane('ketama-original')],
  }),
  cassandra: plan({ replicas: 3, members: nodes(6, 3), apart: 'rack', panes: [pane('cassandra')] }),
  redis: plan({ members: nodes(3), panes: [pane('redis')], changes: [joins('n4')] }),
  kafka: plan({ replicas: 3, members: nodes(4), panes: [pane('kafka')], changes: [joins('n5')] }),
  nginx: plan({
    members: names('127.0.0.1:19001', '127.0.0.1:19002', '127.0.0.1:19003'),
    panes: [pane('nginx'), pane('mod', { hash: 'crc32', bits: '15' })],
  }),
  maglev: plan({
    members: nodes(10),
    panes: [pane('maglev'), pane('ring', { points: 100 })],
    changes: [{ type: 'remove', id: 'n5' }],
  }),
  jump: plan({ panes: [pane('jump'), pane('mod')], changes: [joins('n6')] }),
  rendezvous: plan({ panes: [pane('rendezvous'), pane('ring')], changes: [{ type: 'remove', id: 'n3' }] }),
  bounded: plan({ members: nodes(10), panes: [pane('bounded'), pane('ring', { points: 1 })] }),
  dynamo: plan({ replicas: 3, members: nodes(6), panes: [pane('dynamo-1'), pane('dynamo-3')], changes: [joins('n7')] }),
  sequential: plan({ keys: { ...SEQUENTIAL, kind: 'padded' }, panes: [pane('range'), pane('ring')] }),
  directory: plan({ keys: ZIPF, panes: [pane('directory'), pane('mod')], changes: [joins('n6')] }),
  racks: plan({
    replicas: 3,
    members: nodes(9, 3),
    apart: 'rack',
    panes: [pane('ring', { points: 8 })],
    changes: [{ type: 'fail', id: 'n1' }],
  }),
};

export const EXAMPLES: readonly Example[] = EXAMPLE_IDS.map((id) => ({ id, plan: PLANS[id] }));

/** The page opens with a result. The first example itself has no change, because `&add` in its address adds one. */
export const OPENING_PLAN: Plan = { ...PLANS.first, changes: [joins('n6')] };

/** The example with the same first servers, kind of keys and schemes, even if the plan has come from a link. */
export function findExample(shown: Plan): ExampleId | undefined {
  if (givenRingOf(shown.keys)) return 'exercise';
  const identify = ({ members, keys, panes }: Plan): string => {
    const schemes = panes.map((one) => [one!.scheme, completeSettings(schemeNamed(one!.scheme)!, one!.settings)]);
    return JSON.stringify([members, keys.kind, schemes]);
  };
  const wanted = identify(shown);
  return EXAMPLE_IDS.find((id) => identify(PLANS[id]) === wanted);
}

const REPLICATED = ['cassandra', 'kafka', 'dynamo-1', 'dynamo-2', 'dynamo-3'];

/** A plan that shows one scheme on the default servers, or undefined if there is no such scheme. */
export function planForScheme(scheme: string): Plan | undefined {
  return schemeNamed(scheme) && plan({ replicas: REPLICATED.includes(scheme) ? 3 : 1, panes: [pane(scheme)] });
}
