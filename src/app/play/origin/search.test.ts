/**
 * Compares the verdicts with brute force, with the engine and with random runs.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { branchToAsk } from '#app/play/ask/answer.ts';
import { Rng } from '#base/rng.ts';
import type { Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ServerDurable as Acceptor } from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type { ServerDurable } from '#protocols/raft/node/state.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { randomRun } from '#testing/ask/random-states.ts';
import * as states from '#testing/origin/states.ts';
import { sample } from '#testing/vitest/sample.ts';
import { recordOrigin } from './director.ts';
import { markOrigin } from './shown-origin.ts';
import { checkOrigin } from './verdict.ts';

const PLUGINS = { raft, paxos };
type Name = keyof typeof PLUGINS;

const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

async function compare(name: Name, servers: number, pool: states.Rows, reached: ReadonlySet<string>, more = {}) {
  const counts = { yes: 0, no: 0, unknown: 0 };
  const wrong: string[] = [];
  for (const rows of states.combine(upTo(servers).map(() => pool))) {
    const { answer } = (await checkOrigin(PLUGINS[name], states.scenarioOf(name, rows, more)))!;
    counts[answer] += 1;
    if (answer === (reached.has(states.keyOf(rows)) ? 'no' : 'yes')) wrong.push(`${rows.join()}: ${answer}`);
  }
  return { ...counts, wrong };
}

const logsOf = (entries: number, terms: number): states.Rows =>
  states.combine(upTo(entries).map(() => ['', ...upTo(terms).map(String)])).map((log) => log.join(''));

test.each([
  [3, 3, 4, 0],
  // The argument does not cover 1, 1, 22 and 23, where no later leader can have copied entry 1.
  [4, 2, 3, 3],
  [5, 1, 5, 0],
  [5, 2, 3, 0],
])('Raft agrees with brute force for %i servers, %i entries and %i terms', async (servers, entries, terms, unknown) => {
  const reached = states.searchAll(states.raftModel(entries), servers, terms + 2);
  expect(await compare('raft', servers, logsOf(entries, terms), reached)).toMatchObject({ wrong: [], unknown });
});

test.each([
  [3, 2, 6, 'xyz'],
  [4, 3, 5, 'xy'],
  [4, 2, 5, 'xyz'],
  [5, 3, 5, 'xy'],
])(
  'Paxos agrees with brute force for %i acceptors, %i promises and %i ballots',
  async (servers, phase1, ballots, letters) => {
    const values = letters.split('');
    const reached = states.searchAll(states.paxosModel(values, phase1), servers, ballots);
    const votes = upTo(ballots).flatMap((nth) => values.map((value) => `${value} ${states.nthBallot(nth, servers)}`));
    const config = { quorums: 'custom', phase1, phase2: servers + 1 - phase1 };
    expect(await compare('paxos', servers, ['', ...votes], reached, { config })).toMatchObject({
      wrong: [],
      unknown: 0,
    });
  },
);

test('Paxos agrees with brute force for plain proposal numbers', async () => {
  const reached = states.searchAll(states.paxosModel(['x', 'y'], 2, String), 3, 6);
  const votes = upTo(6).flatMap((number) => [`x ${number}`, `y ${number}`]);
  expect(await compare('paxos', 3, ['', ...votes], reached)).toMatchObject({ wrong: [], unknown: 0 });
});

test('the comparison notices a model in which one promise is enough', async () => {
  const reached = states.searchAll(states.paxosModel(['x', 'y', 'z'], 1), 3, 3);
  const { wrong } = await compare('paxos', 3, ['x 1:n1', 'y 1:n2', 'z 1:n3'], reached);
  expect(wrong).toContain('x 1:n1,y 1:n2,z 1:n3: no');
});

function rowIn(name: Name, world: World, id: string): string {
  const disk = world.nodes[id]!.durable as (ServerDurable & Acceptor) | null;
  if (name === 'raft') return disk?.log.entries.map(({ term }) => term).join('') ?? '';
  return disk?.vVal == null ? '' : `${disk.vVal} ${ballotLabel(disk.vBal)}`;
}

const BATCHES = (['raft', 'paxos'] as const).flatMap((name) => upTo(10).map((batch) => [name, batch] as const));
const batches = sample('origin batches', BATCHES, { oneIn: 5, name: String, groups: ([name]) => [name] });

test.each(batches)('%s: the run ends in the typed state, after two stops per row (batch %i)', async (name, batch) => {
  const [plugin, rng] = [PLUGINS[name], new Rng(batch)];
  for (const count of upTo(21)) {
    const typed = states.randomReachable(name, 1 + (count % 7), rng);
    const scenario = states.scenarioOf(name, typed);
    const { answer, rows, staging } = (await checkOrigin(plugin, scenario))!;
    expect(answer, typed.join()).toBe('yes');
    const branch = branchToAsk(plugin, recordOrigin(plugin.protocol, staging!, scenario).trace);
    const ends = scenario.servers.map((id) => rowIn(name, branch.moments.at(-1)!.world, id));
    // Added proposers keep only the order of the ballots.
    const ranked = (all: states.Rows) =>
      all.map((row) => [row[0], all.filter((one) => one.slice(2) < row.slice(2)).length]);
    const compared = (all: states.Rows) => (branch.scenario.servers.length === typed.length ? all : ranked(all));
    expect(compared(ends)).toEqual(compared(typed));
    if (typed.length === 1) continue;
    const { stops } = (await markOrigin(branch))!.read(branch);
    expect(stops!.filter((_, at) => at % 2 === 0).map(({ text }) => text.find(Array.isArray))).toEqual(
      rows!.map(({ voters }) => voters),
    );
    expect(stops).toHaveLength(2 * rows!.length);
  }
});

/** Null if the state cannot be typed, because it has a snapshot or a membership change. */
function disksIn(name: Name, { servers }: Scenario, world: World): Scenario['disks'] | null {
  const label = (ballot: number) => (ballot === 0 ? null : ballotLabel(ballot));
  const disks: Record<string, Plain> = {};
  for (const id of servers) {
    const { durable, unsynced } = world.nodes[id]!;
    const disk = (unsynced.at(-1) ?? durable) as (ServerDurable & Acceptor) | null;
    if (disk === null) continue;
    if (name === 'paxos') disks[id] = { promised: label(disk.promised), vBal: label(disk.vBal), vVal: disk.vVal };
    else if (disk.log.base > 0 || disk.log.entries.some(({ kind }) => kind === 'config')) return null;
    else disks[id] = { currentTerm: disk.currentTerm, log: disk.log.entries.map(({ term }) => term) };
  }
  return disks;
}

test.each(batches)('%s: no state of a random run is called impossible (batch %i)', async (name, batch) => {
  const answers: string[] = [];
  for (const run of upTo(20)) {
    const { scenario, moments } = randomRun(PLUGINS[name], 20 * batch + run, run % 2 === 0);
    const all = moments.map(({ world }) => disksIn(name, scenario, world)).filter((disks) => disks !== null);
    for (const [text, disks] of new Map(all.map((one) => [JSON.stringify(one), one]))) {
      const { answer } = (await checkOrigin(PLUGINS[name], { ...scenario, disks }))!;
      expect(answer, text).not.toBe('no');
      answers.push(answer);
    }
  }
  expect(answers.filter((answer) => answer === 'yes').length).toBeGreaterThan(0.9 * answers.length);
});
