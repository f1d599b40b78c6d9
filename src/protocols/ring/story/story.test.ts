import { describe, expect, test } from 'vitest';
import { keyCount, valueAt } from '#base/key-table.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import ring from '#protocols/ring/index.ts';
import { positionOf, tokensOf } from '#protocols/ring/node/routes.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import type { Message, ServerState, Slots } from '#protocols/ring/node/state.ts';
import { movingRingSchedules, ringSchedules } from '#testing/generators/ring-schedules.ts';
import {
  checkSentences,
  namesIn,
  NODE,
  NODES,
  untruePhrases,
  type Claim,
  type Evidence,
} from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tell, tellScenario } from '#testing/narration/story.ts';

test.each(['clockwise-write', 'replicas-down', 'add-a-server'])('the story %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(ring, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

test('with three copies, the story of the new server mentions the two further arcs', async () => {
  const { scenario, until } = presetNamed(ring, 'add-a-server')!;
  const { rounds } = await tell(ring, { ...scenario, config: { ...scenario.config, copies: 3 } }, until);
  expect(rounds[0]!.text).toContain('It also fetches 2 more arcs');
  expect(rounds[1]!.text).not.toContain('Only');
  expect(rounds[2]!.text).toBe(
    'n6 announces that it now serves reads. It owns 4 of 20 keys, and is a replica of 7 more.',
  );
});

const LAST_WRITER_WINS = { conflicts: 'last-writer-wins' };

test.each([
  ['clockwise-write', '0ms crash n3', 'n1 gets no response from n3, so it forwards x = 1 to n4', {}],
  ['clockwise-write', '121ms crash n3', 'n4 already has c1’s write x = 1. It takes over', {}],
  ['clockwise-write', '0ms pause n3\n395ms resume n3', 'gave the same write a different version.', {}],
  ['clockwise-write', '0ms request c1>n1 remove n1', 'n2 removes n1 from the ring.', {}],
  ['clockwise-write', '0ms request c1>n1 leave n1', 'n1 has to stay, because too few servers', { members: 'n1 n2' }],
  ['clockwise-write', '0ms request c1>n1 remove n6', 'n6 is not on it.', {}],
  ['add-a-server', '111ms crash n6', 'n3 sends one arc with 4 keys to n6. n3 cannot reach n6.', {}],
  ['shopping-cart', '', 'n4 stores c2’s write cart = milk+eggs+bread', {}],
  ['shopping-cart', '', 'so it sends cart = milk+eggs+bread to n3', {}],
  ['two-writers', '', 'n2 discards x = red, because x = blue has the same timestamp', LAST_WRITER_WINS],
  [
    'partition-siblings',
    '0ms clock n2 jump 50ms',
    'x = right, because x = left has a greater timestamp (560 against 510).',
    LAST_WRITER_WINS,
  ],
])('%s with "%s" says "%s"', async (id, lines, sentence, config) => {
  const { scenario, until } = presetNamed(ring, id)!;
  const plan = [...scenario.plan, ...parsePlan(lines)].toSorted(([a], [b]) => a - b);
  const { rounds } = await tell(ring, { ...scenario, plan, config: { ...scenario.config, ...config } }, until);
  expect(rounds.map(({ text }) => text).join('\n')).toContain(sentence);
});

test('a deleted value that a late coordinator brings back is a failure without a guarantee', async () => {
  const { scenario } = presetNamed(ring, 'put-and-get')!;
  const plan = parsePlan(`
    0ms pause n3
    100ms request c1>n1 put x 1
    500ms request c1>n4 get x
    600ms request c1>n4 delete x
    900ms resume n3
    1200ms request c1>n4 get x`);
  const { rounds } = await tell(ring, { ...scenario, plan, config: { sloppy: false } }, 1_300);
  expect(rounds.map(({ text }) => text).join()).toContain('n3 does not know that c1 is no longer waiting for it.');
  expect(rounds.filter(({ verdict }) => verdict !== undefined)).toMatchObject([
    { kind: 'failure', verdict: expect.stringContaining('when a write is coordinated twice') },
  ]);
});

const has = (slots: Slots | undefined, key: string, value: string) =>
  cellsOf(valueAt(slots, key)?.item ?? null).some((cell) => cell.value === value);
const holds = ({ disk }: ServerState, key: string, value: string) =>
  [disk.store, ...Object.values(disk.hints)].some((one) => has(one, key, value));

/** The servers in the order in which their tokens follow a key. */
function clockwiseFrom(key: string, { env, disk }: ServerState) {
  const serving = Object.keys(disk.ring).filter((node) => ['normal', 'leaving'].includes(disk.ring[node]!.status));
  const distance = (node: string) => Math.min(...tokensOf(env, node).map((token) => (token - positionOf(key)) >>> 0));
  return serving.toSorted((a, b) => distance(a) - distance(b)).slice(0, Number(env.config['copies']));
}

/** The servers whose responses of this type have reached a node during the round. */
const responders = ({ moments }: Evidence<ServerState>, node: string, type: string) =>
  moments.flatMap(({ packet }) =>
    packet?.to === node && (packet.message as Message).type === type ? [packet.from] : [],
  );

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `Clockwise from (\\w+) comes? ${NODES}\\. ${NODE} is not a replica, so it forwards .*? to ${NODE}`,
    ({ during, sent }, key, nodes, node, to) =>
      sent(node, to, 'Forward') &&
      !namesIn(nodes).includes(node) &&
      during(node, (state) => clockwiseFrom(key, state).join() === namesIn(nodes).join()),
  ],
  [
    `${NODE} stores c\\d’s write (\\w+) = (\\d+) and sends it to ${NODES}`,
    ({ during, sent }, node, key, value, to) =>
      during(node, (state) => holds(state, key, value)) && namesIn(to).every((other) => sent(node, other, 'Put')),
  ],
  [
    `${NODES} stores? (\\w+) = (\\d+)\\.`,
    ({ during }, nodes, key, value) =>
      namesIn(nodes).every((n) => during(n, ({ disk }) => has(disk.store, key, value))),
  ],
  [
    `${NODES} (?:has|have) confirmed (\\w+) = (\\d+)\\. That meets W = (\\d+)`,
    ({ ever, scenario: { config } }, nodes, key, value, need) =>
      +need === config['writeQuorum'] &&
      namesIn(nodes).length >= +need &&
      // Under last-writer-wins, a replica also confirms a write that loses to its own copy.
      (config['conflicts'] !== 'siblings' || namesIn(nodes).every((n) => ever(n, (state) => holds(state, key, value)))),
  ],
  [
    `${NODE} has (?:a response|responses) from ([^.]+)\\. That meets R = (\\d+), so it returns (\\w+) = (\\d+)`,
    ({ ever, scenario }, node, from, need, key, value) => {
      const nodes = namesIn(from.replace('itself', node));
      const isEnough = +need === scenario.config['readQuorum'] && nodes.length >= +need;
      return isEnough && nodes.some((n) => ever(n, (state) => holds(state, key, value)));
    },
  ],
  [
    `${NODE} gets no response (?:about \\w+ )?from ${NODES}`,
    ({ during }, node, silent) => during(node, ({ suspects }) => namesIn(silent).every((n) => suspects.includes(n))),
  ],
  [
    `${NODE} stores (\\w+) = (\\d+) with a hint that it belongs on ${NODE}`,
    ({ during }, node, key, value, home) => during(node, ({ disk }) => has(disk.hints[home], key, value)),
  ],
  [
    `${NODE} has confirmed (\\w+), so ${NODE} deletes its hint`,
    (evidence, home, key, node) =>
      responders(evidence, node, 'HandoffOk').includes(home) &&
      evidence.during(node, ({ disk }) => valueAt(disk.hints[home], key) === undefined),
  ],
  [
    `${NODE} joins the ring.*? and asks ${NODES} for the keys on its (?:(\\d+) )?arc`,
    ({ sent, scenario }, node, sources, arcs = '1') =>
      +arcs === scenario.config['tokens'] && namesIn(sources).every((source) => sent(node, source, 'Fetch')),
  ],
  [
    `${NODE} announces that it now serves reads. It owns (\\d+) of \\d+ keys?(?:, and is a replica of (\\d+))?`,
    ({ during }, node, owned, others) =>
      during(
        node,
        ({ disk }) => disk.ring[node]?.status === 'normal' && keyCount(disk.store) === +owned + (+others || 0),
      ),
  ],
  [
    `${NODE} has nothing (?:more )?to hand over`,
    ({ during }, node) => during(node, ({ disk }) => disk.ring[node]!.status === 'gone'),
  ],
];

describe('names and counts agree with the servers’ states', () => {
  test('in 4 random runs', async () => {
    const { untrue, unused } = await checkSentences(ring, ringSchedules(4), CLAIMS);
    expect(untrue).toEqual([]);
    expect(unused.length).toBeLessThan(CLAIMS.length - 2);
  });

  test('in 60 random runs, which use every kind of sentence', { tags: 'slow' }, async () => {
    const scenarios = [...ringSchedules(35), ...movingRingSchedules(60).slice(35)];
    expect(await checkSentences(ring, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
  });

  test('a sentence that lists the replicas in the wrong order is caught', async () => {
    const told = await tellScenario(ring, 'clockwise-write');
    const rounds = told.rounds.map((round) => ({ ...round, text: round.text.replace('come n3, n4', 'come n4, n3') }));
    const { scenario } = presetNamed(ring, 'clockwise-write')!;
    const claims = CLAIMS.slice(0, 1);
    expect(untruePhrases(told, scenario, claims)).toEqual([]);
    expect(untruePhrases({ ...told, rounds }, scenario, claims)).toEqual([expect.stringContaining('come n4, n3')]);
  });
});

test('an exchange counts the discarded values that it does not name', async () => {
  const { scenario } = presetNamed(ring, 'put-and-get')!;
  const servers = ['n1', 'n2', 'n3'];
  const keys = ['x', 'y', 'z'];
  const plan = parsePlan(
    [
      ...keys.map((key, index) => `${100 + 50 * index}ms request c1>n1 put ${key} old`),
      '300ms crash n3',
      ...keys.map((key, index) => `${350 + 100 * index}ms request c1>n1 put ${key} new`),
      '900ms crash n1',
      '1000ms restart n3',
    ].join('\n'),
  );
  const config = { ...LAST_WRITER_WINS, sloppy: false, tokens: 1, positions: 'n1:0 n2:1 n3:2', syncEvery: 60 };
  const { rounds } = await tell(ring, { ...scenario, servers, plan, config }, 3_000);
  expect(rounds.map(({ text }) => text).join('\n')).toContain('It also discards 1 other value.');
});
