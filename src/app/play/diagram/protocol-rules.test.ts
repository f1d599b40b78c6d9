/**
 * The diagram of a correct run must obey the protocol's own rules. The expected values come from the servers' notes and
 * the contents of their messages, which the diagram does not read.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { runOf } from '#app/site/exports/events.ts';
import { mermaidByRound } from '#app/site/exports/mermaid-rounds.ts';
import { isolate } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { zxidOf, zxidText } from '#protocols/zab/node/zxid.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { defaultRange } from './default-range.ts';
import { placeRows } from './figure.ts';
import { layOut, type Layout } from './layout/layout.ts';
import { loadSource } from './source.ts';

type Fields = Readonly<Record<string, unknown>>;
type Counts = (message: Fields, note: Fields) => boolean;

const same =
  (field: string): Counts =>
  (message, note) =>
    message[field] === note[field];
const grants: Counts = ({ term, granted }, note) => term === note['term'] && granted === true;
const holds: Counts = ({ term, success, matchIndex }, note) =>
  term === note['term'] && success === true && Number(matchIndex) >= Number(note['index']);
const backs: Counts = (vote, note) => same('leader')(vote, note) && same('peerEpoch')(vote, note);
const backsInRound: Counts = (vote, note) => backs(vote, note) && vote['electionEpoch'] === note['round'];

/** These do not name the epoch that they lead to, so a sender's latest one counts. */
const DISCOVERY_MESSAGES: readonly string[] = ['FOLLOWERINFO', 'ACKEPOCH'];
/** These decisions have no mark, so a diagram shows them only if a round narrates them. */
const UNMARKED_NOTES: ReadonlySet<string> = new Set(['elected', 'proposes-epoch', 'epoch-established']);

/** For each note of a decision: its field that lists the quorum, and the responses that count towards it. */
const QUORUMS: Readonly<Record<string, readonly [field: string, type: string, counts: Counts]>> = {
  'raft election-won': ['votes', 'RequestVoteResponse', grants],
  'raft committed': ['holders', 'AppendEntriesResponse', holds],
  'zab elected': ['supporters', 'Notification', backsInRound],
  'zab proposes-epoch': ['connected', 'FOLLOWERINFO', () => true],
  'zab epoch-established': ['acks', 'ACKEPOCH', () => true],
  'zab broadcast-begins': ['acks', 'ACK', ({ zxid }, { epoch }) => zxid === zxidOf(Number(epoch), 0)],
  'zab committed': ['acks', 'ACK', same('zxid')],
  'paxos value-free': ['promises', 'Promise', same('ballot')],
  'paxos value-forced': ['promises', 'Promise', same('ballot')],
  'paxos learned': ['accepts', 'Accepted', same('ballot')],
  'two-phase decides-commit': ['yes', 'VOTE', same('tid')],
  'ring write-done': ['nodes', 'PutOk', same('op')],
  'ring read-done': ['nodes', 'GetOk', same('op')],
};

/** A folded column declares that it leaves out messages. */
const unfoldedEvents = ({ moments }: Branch, { rounds }: Layout) =>
  rounds.flatMap(({ from, to, isFolded }) => (isFolded ? [] : moments.slice(from, to + 1)));

/** The events in the range at which a response arrived that a decision in the range counted. */
function countedArrivals(branch: Branch, layout: Layout) {
  const arrivals = unfoldedEvents(branch, layout).flatMap(({ node, effects, world }) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'note') return [];
      const quorum = QUORUMS[`${branch.scenario.protocol} ${effect.note}`];
      if (quorum === undefined) return [];
      if (UNMARKED_NOTES.has(effect.note) && !layout.rounds.some(({ events }) => events.includes(world.seq))) return [];
      const [field, type, counts] = quorum;
      const note = effect.with as Fields;
      const received = branch.moments.slice(0, world.seq + 1).filter((one) => {
        const message = one.packet?.message as Fields | undefined;
        return one.node === node && message?.['type'] === type && counts(message, note);
      });
      if (DISCOVERY_MESSAGES.includes(type)) received.reverse();
      const others = (note[field] as readonly string[]).filter((member) => member !== node);
      return others.map((member) => received.find(({ packet }) => packet!.from === member)!);
    }),
  );
  return arrivals.filter(({ world }) => world.seq >= layout.rounds[0]!.from);
}

function findMissingArrows(branch: Branch, layout: Layout) {
  return countedArrivals(branch, layout)
    .filter(({ world }) => !layout.arrows.some(({ ended, fate }) => ended === world.seq && fate === 'received'))
    .map(({ world, packet }) => `${world.seq} ${packet!.from} ${JSON.stringify(packet!.message)}`);
}

function findSharedEpochs({ lanes }: Layout) {
  const led = lanes.flatMap(({ states }) => [
    ...new Set(states.flatMap(({ shape, role, epoch }) => (shape === 'leading' || role === 'leader' ? epoch : []))),
  ]);
  return led.filter((epoch, index) => epoch !== '' && led.indexOf(epoch) < index);
}

function findUnmarkedEntries(branch: Branch, layout: Layout) {
  const { protocol } = branch.scenario;
  if (protocol === 'ring') return [];
  const slotsOf = ({ effects }: Branch['moments'][number]) =>
    effects.flatMap((one) => (one.type === 'fact' && one.fact.type === 'decides' ? one.fact.slot : []));
  const decided = branch.moments.map(slotsOf);
  const name = protocol === 'zab' ? zxidText : String;
  const names = [...new Set(decided.flat())].map((slot) => name(slot));
  const covers = (text: string, slot: number): boolean => {
    if (protocol !== 'raft' && protocol !== 'zab') return true;
    const ends = text.split(' ').at(-1)!.split('–');
    return names.slice(names.indexOf(ends[0]!), names.indexOf(ends.at(-1)!) + 1).includes(name(slot));
  };
  const { rounds, decisions } = layout;
  return branch.moments.slice(rounds[0]!.from, rounds.at(-1)!.to + 1).flatMap(({ node, world: { seq } }) => {
    const slots = decided[seq]!.filter((slot) => decided.findIndex((all) => all.includes(slot)) === seq);
    // A folded entry may share the mark of a later one in the same fold.
    const foldEnd = rounds.find(({ to, isFolded }) => to >= seq && !isFolded)?.from ?? Infinity;
    const marks = decisions.filter((mark) => mark.seq === seq || (mark.seq > seq && mark.seq < foldEnd));
    const isMarked = (slot: number) => marks.some((mark) => mark.node === node && covers(mark.text, slot));
    return slots.filter((slot) => !isMarked(slot)).map((slot) => name(slot));
  });
}

const FIVE_SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Odd seeds have traffic, and even ones several writes. Every third has a lossy network. */
function playRandomRun(plugin: ProtocolPlugin, seed: number): Branch {
  const draws = new Draws(seed);
  const { id, scenario } = openingScenario(plugin);
  const hasLeader = plugin === raft || plugin === zab;
  const servers = hasLeader ? FIVE_SERVERS : scenario.servers;
  const node = draws.pick(servers.slice(0, 5));
  const [fault, repair] = draws.pick<readonly [Choice, string]>([
    [{ type: 'crash', node: hasLeader ? 'leader' : node }, `restart ${node}`],
    [{ type: 'pause', node }, `resume ${node}`],
    [isolate([...servers, 'c1'], node), 'heal'],
  ]);
  const writes = [600, 700, 800, 1_500, 1_700].map(
    (at) => `${at}ms request c1 ${plugin === paxos ? 'propose' : 'put x'} v${at}`,
  );
  const lines = [
    ...(seed % 3 === 0 ? ['550ms loss 20%'] : []),
    ...(seed % 2 === 1 && plugin !== paxos ? ['600ms request c1 traffic 100ms'] : writes),
    `1800ms ${repair}`,
  ];
  const at = draws.pick([640, 725, 745, 830]);
  const plan = [...parsePlan(lines.join('\n')), [at, fault] as const].sort((a, b) => a[0] - b[0]);
  return playedBranch(plugin, id, { servers, seed, plan, until: 2_400 });
}

const cases = [raft, zab, paxos, twoPhase, ring].flatMap((plugin) =>
  Array.from({ length: 12 }, (_, index) => ({ name: plugin.protocol.name, id: index + 1, plugin })),
);

test.each(sample('protocol rules in diagrams', cases, { oneIn: 12, always: ({ id }) => id === 3 }))(
  'the diagram of $name with seed $id shows every quorum and commit, and one leader per epoch',
  async ({ plugin, id: seed }) => {
    const branch = playRandomRun(plugin, seed);
    const source = await loadSource(branch, 'en');
    const folded = { ...source, isFolded: ({ kind, to }: Round) => kind === 'protocol' && to % 3 === 0 };
    const last = source.rounds.length;
    const draws = new Draws(seed);
    const starts = [1, 2, 3].map(() => 1 + draws.pick([...source.rounds.keys()]));
    const layouts = [
      layOut(source, { first: 1, last }),
      layOut(folded, { first: 1, last }),
      layOut(source, defaultRange(source)),
      ...starts.map((first) => layOut(source, { first, last: Math.min(last, first + 5) })),
    ];
    const problems = layouts.flatMap((layout, index) => [
      ...findMissingArrows(branch, layout).map((arrival) => `layout ${index} has no arrow for ${arrival}`),
      ...findSharedEpochs(layout).map((epoch) => `layout ${index} has two leaders in ${epoch}`),
      ...findUnmarkedEntries(branch, layout).map((entry) => `layout ${index} has no mark for ${entry}`),
    ]);
    expect(problems).toEqual([]);
  },
);

async function drawWhole(branch: Branch) {
  const source = await loadSource(branch, 'en');
  const mermaid = mermaidByRound(runOf(branch.plugin, branch.scenario, branch.moments, 'en'), source).join('\n');
  return { mermaid, layout: layOut(source, { first: 1, last: source.rounds.length }) };
}

const stories = [raft, zab].flatMap((plugin) =>
  plugin.scenarios.flatMap(({ id, isStory }) => (isStory ? [{ id, plugin }] : [])),
);

test.each(stories)('$id has every quorum and commit, also where no round narrates them', async ({ plugin, id }) => {
  const branch = playedBranch(plugin, id);
  const { layout } = await drawWhole(branch);
  expect([...findMissingArrows(branch, layout), ...findUnmarkedEntries(branch, layout)]).toEqual([]);
});

test('each of ZAB’s writes has its acknowledgements', async () => {
  const plan = parsePlan('600ms request c1>leader put x 1\n800ms request c1>leader put y 2');
  const branch = playedBranch(zab, 'epoch-and-write', { servers: FIVE_SERVERS, plan, until: 1_000 });
  const { layout, mermaid } = await drawWhole(branch);
  expect(findMissingArrows(branch, layout)).toEqual([]);
  expect(mermaid.slice(mermaid.indexOf('y = 2'), mermaid.indexOf('commits 1.2')).match(/: ACK/g)).toHaveLength(2);
});

test.each(['next-epoch', 'surviving-proposal'])('in %s, ZAB’s next leader never leads the old epoch', async (id) => {
  const { layout } = await drawWhole(playedBranch(zab, id));
  expect(findSharedEpochs(layout)).toEqual([]);
  const planted = layout.lanes.map((lane) => ({
    ...lane,
    states: lane.states.map((one) => ({ ...one, epoch: 'epoch 1' })),
  }));
  expect(findSharedEpochs({ ...layout, lanes: planted })).toEqual(['epoch 1']);
});

test.each(['Notification', ...DISCOVERY_MESSAGES])('ZAB’s missing %s arrows are found', async (type) => {
  const branch = playedBranch(zab, 'next-epoch');
  const { layout } = await drawWhole(branch);
  expect(findMissingArrows(branch, { ...layout, arrows: [] }).join()).toContain(`"${type}"`);
});

test('entries that commit together share a mark', async () => {
  const plan = parsePlan('600ms request c1>leader put x 1\n640ms crash leader');
  const { mermaid } = await drawWhole(playedBranch(raft, 'election-and-write', { plan, until: 1_500 }));
  expect(mermaid.match(/(?<=n\d: )commits.*/g)).toEqual(['commits entry 1', 'commits entries 2–3']);
});

test.each([
  { plugin: raft, texts: ['commits entries 1–3', 'commits entries 4–6'] },
  { plugin: zab, texts: ['commits 1.1–1.2', 'commits 2.1–2.2'] },
])('a folded column has one mark per leader in $plugin.protocol.name', async ({ plugin, texts }) => {
  const write = (at: number) => `${at}ms request c1>leader put x ${at}`;
  const plan = parsePlan([write(600), write(800), '1s crash leader', write(3_000), write(3_200)].join('\n'));
  const source = await loadSource(playedBranch(plugin, openingScenario(plugin).id, { plan, until: 3_500 }), 'en');
  const layout = layOut({ ...source, isFolded: () => true }, { first: 1, last: source.rounds.length });
  expect(layout.columns.map(({ title }) => title)).toEqual(['Folded']);
  const written = placeRows(layout, 1_200).flatMap(({ decisions }) => decisions.map(({ text }) => text));
  expect(written.toSorted()).toEqual(texts);
});

test.each([raft, zab, paxos, twoPhase, ring])(
  'missing arrows and marks are found in $protocol.name',
  async (plugin) => {
    const branch = playedBranch(plugin, openingScenario(plugin).id);
    const { layout } = await drawWhole(branch);
    expect(findMissingArrows(branch, { ...layout, arrows: [] }).length).toBeGreaterThan(1);
    expect(findUnmarkedEntries(branch, { ...layout, decisions: [] }).length > 0).toBe(plugin !== ring);
  },
);
