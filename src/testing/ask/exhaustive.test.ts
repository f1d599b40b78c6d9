/**
 * Compares the arguments with an exhaustive search of three servers.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { loadAsker } from '#app/play/ask/answer.ts';
import { extend } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Questioner } from '#model/question.ts';
import { parse } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { startedBranch, type BuiltState } from './built-states.ts';
import { exploreAll, type Model } from './exhaustive.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const step = (cost: number, ...lines: string[]): ReturnType<Model>[number] => [
  cost,
  ...lines.map((line) => parse(line)),
];
const deliveries: Model = ({ packets }) => packets.map(({ id }) => [0, { type: 'deliver', packet: id }]);

/** Any pair of servers runs on its own, until the power fails after any event. Then any pair runs next. */
function pairs(begin: (actor: string, partner: string) => string[][], steps: Model = deliveries): Model {
  const outage = step(0, ...[...SERVERS, 'c1'].map((id) => `crash ${id} lose 9`), 'partition n1 | n2 | n3 | c1');
  const starts = SERVERS.flatMap((a) =>
    SERVERS.filter((b) => b !== a).flatMap((b) =>
      begin(a, b).map((lines) => step(1, `mend ${a}-${b}`, `restart ${a}`, `restart ${b}`, ...lines)),
    ),
  );
  return (world, budget) => {
    if (SERVERS.every((id) => world.nodes[id]!.status === 'down'))
      return world.packets.length > 0 ? deliveries(world, budget).slice(0, 1) : starts;
    return [...(budget > 0 ? [outage] : []), ...(Object.keys(world.links).length > 0 ? steps(world, budget) : [])];
  };
}

/** No argument is contradicted in any state, and at the start the lab says "Yes" to exactly what the model can do. */
async function compare(plugin: ProtocolPlugin, state: BuiltState, model: Model, budget: number): Promise<void> {
  const branch = startedBranch(plugin, state);
  const asker = (await loadAsker(branch))!;
  const questions = asker.inquiry.list();
  const { denials, falseDenials, possible } = exploreAll(asker.inquiry.questioner, branch, questions, model, budget);
  expect(falseDenials.slice(0, 1)).toEqual([]);
  expect(denials).toBeGreaterThan(0);
  expect(questions.map((typed) => `${typed} ${asker.answer(typed).answer}`)).toEqual(
    questions.map((typed) => `${typed} ${possible.has(typed) ? 'yes' : 'no'}`),
  );
}

const raftState = (logs: string): BuiltState => ({
  disks: logs.split('|').map((log) => ({ currentTerm: 4, log: log.split('').map(Number) })),
  config: { preVote: false, checkQuorum: false, diskLatency: 0, batch: 1 },
});
// A server that has missed a term needs a second timeout.
const elections = pairs(
  (actor) => [[`fire ${actor} election`, `fire ${actor} election`], [`fire ${actor} election`]],
  (world, budget) => deliveries(world, budget).slice(0, 1),
);

const LOGS = ['1||', '1|1|', '1|1|2', '1|2|3', '11|12|1', '13|13|2', '13|1|2', '13|114|2', '124|12|13'] as const;

test.each(sample('Raft logs', LOGS, { oneIn: 4 }))('Raft with the logs %s and two elections', (logs) =>
  compare(raft, raftState(logs), elections, 2),
);

test('the comparison catches the argument that a majority of copies is enough', async () => {
  const real = await raft.questions!();
  const naive: Questioner = {
    ...real,
    at: (situation) => ({
      ...real.at(situation),
      pose: (verb, subject) => ({
        ...real.at(situation).pose(verb, subject),
        whyNot: () => ({ reason: ['majority'], servers: [] }),
      }),
    }),
  };
  expect(
    exploreAll(naive, startedBranch(raft, raftState('1|1|2')), ['lost 1@1'], elections, 1).falseDenials,
  ).not.toEqual([]);
});

const VOTES = ['||', 'a1||', 'a1|a1|', 'a1|a2|', 'a1|b2|', 'a1|b2|a3', 'a1|b2|c3'] as const;

test.each(sample('Paxos votes', VOTES, { oneIn: 4 }))('Paxos with the votes %s and two ballots', (votes) => {
  const disks = votes
    .split('|')
    .map(([vVal, round]) => ({ promised: '3.1', ...(vVal && { vVal, vBal: `${round}.1` }) }));
  const proposals = pairs((actor) =>
    ['a', 'new'].map((value) => ['restart c1', `mend c1>${actor}`, `request c1>${actor} propose ${value}`]),
  );
  return compare(paxos, { disks, config: { learning: 'via-proposer' } }, proposals, 2);
});

const HISTORIES = ['1 1.1|1|1', '1 1.1 1.2|1 1.1|1', '1 1.1|1 1.1|2', '1 1.1 1.2|2 1.1 2.1|2 1.1'] as const;

test.each(sample('ZAB histories', HISTORIES, { oneIn: 4 }))(
  'ZAB with the histories %s and three epochs',
  (histories) => {
    const disks = histories
      .split('|')
      .map((one) => one.split(' '))
      .map(([epoch, ...log]) => ({ acceptedEpoch: 2, currentEpoch: Number(epoch), log }));
    const epochs = pairs(
      (a, b) => (a < b ? [[]] : []),
      (world, budget) =>
        world.packets.length > 0 ? deliveries(world, budget) : [step(0, ...SERVERS.map((id) => `fire ${id} finalize`))],
    );
    return compare(zab, { disks, config: { cuts: 'reset' } }, epochs, 3);
  },
);

test.each(sample('presumptions', ['nothing', 'abort', 'commit'], { oneIn: 4 }))(
  'two-phase commit that presumes %s, in any order and with any two faults',
  async (presumption) => {
    const branch = startedBranch(twoPhase, { disks: [{}, {}, {}], config: { presumption, cooperative: false } });
    for (const line of ['request c1>n1 put x 1; put y 1', 'deliver c1>n1#1'])
      extend(branch, apply(twoPhase.protocol, branch.scenario, branch.moments.at(-1)!.world, parse(line)));
    const faults: Model = (world, budget) => [
      ...deliveries(world, budget),
      ...SERVERS.map((node) => [0, { type: 'restart', node }] as const),
      ...SERVERS.map((node) => [1, { type: 'crash', node, lose: 9 }] as const),
      ...SERVERS.flatMap((node) =>
        Object.keys(world.nodes[node]!.timers).map((timer) => [1, { type: 'fire', node, timer }] as const),
      ),
      ...world.packets.flatMap(({ id: packet }) => [
        [1, { type: 'drop', packet }] as const,
        [1, { type: 'duplicate', packet }] as const,
        [1, { type: 'deliver', packet, cut: 3 }] as const,
      ]),
    ];
    const questions = ['aborted c1.1', 'committed c1.1'];
    const { denials, falseDenials, possible } = exploreAll(await twoPhase.questions!(), branch, questions, faults, 2);
    expect([falseDenials.slice(0, 1), [...possible].sort()]).toEqual([[], questions]);
    expect(denials).toBeGreaterThan(100);
  },
);
