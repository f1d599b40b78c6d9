import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { contactsOf } from '#model/reach.ts';
import type { World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { entryAt, entryText } from '#protocols/raft/node/log.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import { raftSchedules } from '#testing/generators/raft-schedules.ts';
import { nodesIn, scenarioTranscript, tell, tellScenario, type Told } from '#testing/narration/story.ts';

test.each(['election-and-write', 'new-leader', 'figure-8-panels'])('the story %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(raft, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

test('the third press names the leader and shows 2 of 3', async () => {
  const { rounds } = await tellScenario(raft, 'election-and-write');
  expect(rounds[2]).toMatchObject({ name: 'Leader elected', quorum: { have: 2, of: 3 } });
  expect(rounds[2]!.text).toContain('n3 wins term 1 with 2 votes, becomes the leader');
});

test('Figure 8 is told in the panels (a) to (e)', async () => {
  const { rounds } = await tellScenario(raft, 'figure-8-panels');
  expect([...new Set(rounds.map(({ name }) => name.slice(0, 3)))]).toEqual(['(a)', '(b)', '(c)', '(d)', '(e)']);
});

test('a read in Figure 8 is said to wait for a write, because there is no no-op', { tags: 'slow' }, async () => {
  const { scenario } = raft.scenarios.find(({ id }) => id === 'figure-8')!;
  const { plan } = assemble(raft, {
    plan: ['0s fire n1 election', '500ms client c1 at n1', '500ms request c1>n1 get x'],
  }).scenario;
  const { rounds, ending } = await tell(raft, { ...scenario, plan }, 1_000);
  expect(rounds.find(({ name }) => name === 'Read')!.text).toContain('waits until a write commits in its term');
  expect(ending).toMatchObject({ details: expect.arrayContaining(['Entry 2 of term 3 is no longer in any log.']) });
});

const NODES = String.raw`((?:n\d(?:, | and ))*n\d)`;

type Holds = (node: string, isTrue: (state: ServerState) => boolean) => boolean;

interface Context {
  readonly servers: readonly string[];
  /** Whether a server's state satisfies a condition at some event of the round, or at any event up to its end. */
  readonly at: Holds;
  readonly ever: Holds;
  readonly before: World;
  readonly after: World;
}

/** Each pattern with what must be true of the servers' states. The sentences are built from notes, not from states. */
const CLAIMS: readonly (readonly [string, (context: Context, a: string, b: string, c: string) => boolean])[] = [
  [
    `${NODES} (?:[a-z ]+), becomes? (?:a candidate|candidates) for term (\\d+)`,
    ({ at }, nodes, term) =>
      nodesIn(nodes).every((n) => at(n, (s) => s.role === 'candidate' && s.currentTerm === +term)),
  ],
  [
    `${NODES} votes? for (n\\d) in term (\\d+)`,
    ({ at }, nodes, candidate, term) =>
      nodesIn(nodes).every((n) => at(n, (s) => s.votedFor === candidate && s.currentTerm === +term)),
  ],
  [
    String.raw`(n\d) wins term (\d+) with (\d) votes`,
    ({ at, ever, servers }, leader, term, votes) =>
      at(leader, (s) => s.role === 'leader' && s.currentTerm === +term) &&
      2 * +votes > servers.length &&
      servers.filter((n) => ever(n, (s) => s.votedFor === leader && s.currentTerm === +term)).length >= +votes,
  ],
  [
    String.raw`(n\d) appends x = (\d+) to its log as entry (\d+)`,
    ({ at }, leader, value, index) => at(leader, (s) => s.role === 'leader' && textAt(s, index) === `put x ${value}`),
  ],
  [
    `${NODES} stores? entry (\\d+) \\(x = (\\d+)\\)`,
    ({ at }, nodes, index, value) => nodesIn(nodes).every((n) => at(n, (s) => textAt(s, index) === `put x ${value}`)),
  ],
  [
    `${NODES} have entry (\\d+)(?: \\(x = \\d+\\))?, so (n\\d) commits`,
    ({ at, ever, servers }, holders, index, leader) =>
      2 * nodesIn(holders).length > servers.length &&
      at(
        leader,
        (own) =>
          own.commitIndex >= +index &&
          nodesIn(holders).every((n) =>
            ever(n, (s) => entryAt(s.log, +index)?.term === entryAt(own.log, +index)!.term),
          ),
      ),
  ],
  [
    `${NODES} learns? that entry (\\d+) is committed`,
    ({ at }, nodes, index) => nodesIn(nodes).every((n) => at(n, (s) => s.commitIndex >= +index)),
  ],
  [
    String.raw`(n\d) hears of term (\d+)`,
    ({ at }, node, term) => at(node, (s) => s.role !== 'leader' && s.currentTerm === +term),
  ],
  [String.raw`(n\d), the leader, `, ({ before }, node) => stateOf(before, node)?.role === 'leader'],
  [
    `${NODES} (?:[a-z ,]|\\d)+, but cannot reach a majority`,
    ({ servers, after }, nodes) =>
      nodesIn(nodes).every((n) => 2 * contactsOf(after, n, servers).length <= servers.length),
  ],
];

const stateOf = (world: World, node: string) => world.nodes[node]!.state as ServerState | null;

function textAt({ log }: ServerState, index: string) {
  const entry = entryAt(log, +index);
  return entry === null ? null : entryText(entry);
}

/** Returns the untrue phrases of a run, and counts the phrases that each claim has matched. */
function untruthsIn({ rounds, moments }: Omit<Told, 'ending'>, servers: readonly string[], counts: number[] = []) {
  const holds =
    (from: number, to: number): Holds =>
    (node, isTrue) =>
      moments.slice(from, to + 1).some(({ world }) => stateOf(world, node) !== null && isTrue(stateOf(world, node)!));
  return rounds.flatMap(({ from, to, text, details = [], quorum }) => {
    const context = {
      servers,
      at: holds(from, to),
      ever: holds(0, to),
      before: moments[to - 1]!.world,
      after: moments[to]!.world,
    };
    const isCountWrong =
      quorum !== undefined && (quorum.of !== servers.length || quorum.need !== (servers.length >> 1) + 1);
    return [
      ...(isCountWrong ? [`${text} ${JSON.stringify(quorum)}`] : []),
      ...CLAIMS.flatMap(([pattern, isTrue], index) =>
        [...[text, ...details].join(' ').matchAll(new RegExp(pattern, 'g'))].flatMap(
          ([phrase, a = '', b = '', c = '']) => {
            counts[index] = (counts[index] ?? 0) + 1;
            return isTrue(context, a, b, c) ? [] : [`event ${to}: ${phrase}`];
          },
        ),
      ),
    ];
  });
}

describe('names and counts agree with the servers’ states', () => {
  async function check(count: number) {
    const counts = CLAIMS.map(() => 0);
    for (const scenario of raftSchedules(count)) {
      const told = await tell(raft, scenario, scenario.plan.at(-1)![0] + 1_000);
      expect(untruthsIn(told, scenario.servers, counts), `seed ${scenario.seed}`).toEqual([]);
    }
    return counts;
  }

  test('in 3 random runs', async () => expect(Math.max(...(await check(3)))).toBeGreaterThan(2));

  test('in 60 random runs, which use every kind of sentence', { tags: 'slow' }, async () => {
    expect(await check(60)).not.toContain(0);
  });

  test('a sentence that names the wrong voter is caught', async () => {
    const told = await tellScenario(raft, 'new-leader');
    const rounds = told.rounds.map((round) => ({ ...round, text: round.text.replace('n2 votes', 'n3 votes') }));
    const cluster = ['n1', 'n2', 'n3'];
    expect(untruthsIn(told, cluster)).toEqual([]);
    expect(untruthsIn({ moments: told.moments, rounds }, cluster)).toEqual([
      expect.stringContaining('n3 votes for n1'),
    ]);
  });
});

describe('a follower that has lost acknowledged entries', { tags: 'slow' }, () => {
  const tellLoss = (lines: readonly string[], parts: ScenarioParts = {}) => {
    const plan = [
      '0s fire n1 election',
      '500ms crash n3',
      '600ms restart n3 empty',
      '700ms request c1 put x 1',
      ...lines,
    ];
    return tell(raft, assemble(raft, { servers: 3, plan, ...parts }).scenario, 2_000);
  };

  test('is named once in the story, and in the conclusion', async () => {
    const { rounds, ending } = await tellLoss([]);
    expect(rounds.filter(({ text }) => text.includes('n3 lacks'))).toHaveLength(1);
    expect(JSON.stringify(ending)).toContain('n3 lacks entries that it once acknowledged, and cannot catch up');
  });

  test.each([
    ['a new leader', ['1s request c1 transfer n2'], {}],
    ['a snapshot', [], { settings: { snapshotEvery: 3 } }],
  ])('is not called stuck after %s', async (_, lines, parts) => {
    expect(JSON.stringify((await tellLoss(lines, parts)).ending)).not.toContain('cannot catch up');
  });
});
