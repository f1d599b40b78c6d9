/**
 * How runs are cut into rounds, and how the lab steps through them.
 * @module-tag slow
 */
import { describe, expect, test, vi } from 'vitest';
import type { Direction, Lab } from '#app/lab.ts';
import { extend } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import * as library from '#library/index.ts';
import type { Step } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import { parse, parsePlan } from '#model/text.ts';
import { LIMITS } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { raftSchedules } from '#testing/generators/raft-schedules.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { scenarioTranscript, tell, tellScenario } from '#testing/narration/story.ts';
import { Narrator } from './narrator.ts';
import { readingOf } from './stops.ts';
import { storyStrings } from './strings/en.ts';

const calm = presetOf(raft, 'election-and-write').scenario;

async function press(lab: Lab, direction: Direction = 1) {
  lab.storyRound(direction);
  await settled(lab);
  return lab.store.getState().cursor;
}

/** Presses Next round until the story ends, and returns the events at which the lab stopped. */
async function pressToEnd(lab: Lab) {
  const stops = [];
  for (let stop = await press(lab); lab.storyEnd.getState() === null; stop = await press(lab)) stops.push(stop);
  return stops;
}

async function onScreen(lab: Lab) {
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  return { ...reading.latest(branch, cursor), ending: reading.ending(branch, cursor) };
}

test.each(['new-leader', 'figure-8-panels', 'cut-off-leader', 'double-vote'])(
  'in %s, the lab stops in both directions at the rounds that the command line prints',
  async (id) => {
    const { out } = await commandLine(`run raft --scenario ${id} --rounds --json`, { plugins });
    const printed = JSON.parse(out).rounds.map(({ to }: Round) => to);
    const lab = await idleLab(raft, presetOf(raft, id).scenario);
    lab.seek(0);
    const forward = [];
    for (const _ of printed) forward.push(await press(lab));
    const backward = [];
    for (const _ of printed.slice(1)) backward.unshift(await press(lab, -1));
    expect(forward).toEqual(printed);
    expect(backward).toEqual(printed.slice(0, -1));
  },
);

describe('a fault', () => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])(
    'after press %i is one round, forks nothing and changes no earlier round',
    async (presses) => {
      const lab = await idleLab(raft, calm);
      const before = [];
      for (let i = 0; i < presses; i++) before.push((await press(lab), await onScreen(lab)).round!);
      await lab.choose(parse('crash n1'));
      const { branch, branches, cursor } = lab.store.getState();
      const reading = await readingOf(branch, 'en');
      expect(branches).toHaveLength(1);
      expect(before.map(({ to }) => reading.latest(branch, to)!.round)).toEqual(before);
      expect(await onScreen(lab)).toMatchObject({
        number: presses + 1,
        round: {
          from: cursor,
          to: cursor,
          kind: 'fault',
          text: [1, 5, 6].includes(presses)
            ? 'n1 crashes.'
            : `n1 crashes. Its ${presses < 4 ? 'RequestVote' : 'AppendEntries'}Response message to n3 is still in flight.`,
          outlook: expect.stringMatching(/n2 and n3/),
        },
      });
    },
  );

  test('that is undone is no longer told', async () => {
    const lab = await idleLab(raft, calm);
    await press(lab);
    await lab.choose(parse('crash n3'));
    expect((await onScreen(lab)).round!.kind).toBe('fault');
    lab.undo();
    await press(lab);
    expect(await onScreen(lab)).toMatchObject({ number: 2, round: { text: 'n1 and n2 vote for n3 in term 1.' } });
  });

  test('that cuts a client off says so', async () => {
    const { rounds } = await tell(raft, { ...calm, plan: parsePlan('550ms partition c1 | n1,n2,n3') }, 560);
    expect(rounds.at(-1)!.outlook).toContain('c1 is cut off from every running server.');
  });

  test('gets no outlook while a safety rule is off', async () => {
    const { rounds } = await tell(raft, { ...calm, off: ['vote-once'], plan: parsePlan('550ms crash n3') }, 560);
    expect(rounds.at(-1)).toMatchObject({ kind: 'fault' });
    expect(rounds.at(-1)!.outlook).toBeUndefined();
  });
});

describe('the story ends with a sentence and without an error', () => {
  test.each([
    ['a finished run', '600ms request c1>leader put x 1', /^Nothing new happens for now/],
    ['a run without a majority', '0ms crash n1\n0ms crash n2', /^n3 keeps trying, and nothing comes of it\.$/],
    ['a run without servers', '1ms crash n1\n1ms crash n2\n1ms crash n3', /^Nothing more happens/],
  ])('in %s', async (_, plan, sentence) => {
    const lab = await idleLab(raft, { ...calm, plan: parsePlan(plan) });
    const stops = await pressToEnd(lab);
    expect(stops.length).toBeLessThan(12);
    expect((await onScreen(lab)).ending!.text).toMatch(sentence);
    expect(lab.store.getState()).toMatchObject({ cursor: stops.at(-1), problem: null });
  });
});

test('a violation ends its round with the checker’s sentence', async () => {
  const { rounds } = await tellScenario(raft, 'double-vote');
  expect(rounds.find(({ kind }) => kind === 'violation')!.text).toBe(
    'n3 hears from n1 and becomes a follower again. With the rule off, it forgets its vote for n1. The property “Terms and votes never go back” is violated. The vote of n3 changed from n1 to nobody.',
  );
});

test('the command line prints the story before the summary, and replay and the library tell the same', async () => {
  const files: Record<string, string> = {};
  const { out } = await commandLine('run raft --scenario new-leader --rounds --save run.lab.json', {
    plugins,
    files,
  });
  const json = JSON.parse((await commandLine('replay run.lab.json --rounds --json', { plugins, files })).out);
  expect(out).toContain(await scenarioTranscript(raft, 'new-leader'));
  expect(json.rounds[2]).toMatchObject({
    name: 'Crash',
    text: 'n3, the leader, crashes.',
    outlook: expect.any(String),
  });
  expect(json).toMatchObject(await library.rounds(files['run.lab.json']!));
  expect(JSON.parse((await commandLine('replay run.lab.json --json', { plugins, files })).out).rounds).toBeUndefined();
});

test('no round holds a narrated event together with the reaction to it', async () => {
  for (const scenario of raftSchedules(3)) {
    const { rounds, moments } = await tell(raft, scenario, scenario.plan.at(-1)![0] + 500);
    for (const { from, to } of rounds) {
      const has = (seq: number, note: string) =>
        moments[seq]!.effects.some((effect) => effect.type === 'note' && effect.note === note);
      const { packet } = moments[to]!;
      if (has(to, 'election-won') || has(to, 'vote-granted')) expect(packet!.seq).toBeLessThan(from);
    }
  }
});

describe('without a table', () => {
  const { roundTable: _, ...plain } = raft;

  test('rounds are named after messages and told by the titles of notes', async () => {
    const { rounds } = await tell(plain, calm, 900);
    expect(rounds.map(({ name }) => name)).toContain('RequestVote');
    expect(rounds.map(({ text }) => text).join('\n')).toMatch(/n3 .*leader/);
    expect(rounds.at(-1)!.text).toContain('c1 learns that its write x = 1 succeeded.');
    expect(rounds.length).toBeLessThanOrEqual(12);
  });

  test('and without notes, they describe the messages', async () => {
    const silence =
      <Args extends unknown[]>(step: (...args: Args) => Step<unknown, unknown, unknown>) =>
      (...args: Args): Step<unknown, unknown, unknown> => {
        const [state, effects] = step(...args);
        return [state, effects.filter(({ type }) => type !== 'note')];
      };
    const { protocol } = raft;
    const [boot, step] = [protocol.boot.bind(protocol), protocol.step.bind(protocol)];
    const { rounds } = await tell(
      { ...plain, protocol: { ...raft.protocol, boot: silence(boot), step: silence(step) } },
      calm,
      900,
    );
    expect(rounds[0]!.text).toBe('n3 times out and sends RequestVote to n1 and n2.');
    expect(rounds[1]!.text).toMatch(/^n1 and n2 receive RequestVote from n3/);
  });
});

test('a node that throws while it starts is told', async () => {
  const boot = () => {
    throw new Error('no disk');
  };
  const { rounds } = await tell({ ...raft, protocol: { ...raft.protocol, boot } }, calm, 10);
  expect(rounds[0]!.text).toMatch(/^n1 crashes with an error: .*no disk/);
});

test('after a fault late in a long run, only the events since the last checkpoint are read again', async () => {
  const branch = playedBranch(raft, 'first-election', { until: 45_000 });
  const reading = await readingOf(branch, 'en');
  reading.whole(branch);
  const length = branch.moments.length - 10;
  const columns = Object.entries(branch).flatMap(([key, value]) =>
    Array.isArray(value) && value.length === branch.moments.length ? [[key, value.slice(0, length)]] : [],
  );
  const fork = { ...branch, ...Object.fromEntries(columns) };
  extend(fork, apply(raft.protocol, fork.scenario, fork.moments.at(-1)!.world, parse('crash n1')));
  using read = vi.spyOn(Narrator.prototype, 'read');
  expect(reading.whole(fork).at(-1)!.text).toBe('n1 crashes.');
  expect(length).toBeGreaterThan(1_500);
  expect(read.mock.calls.length).toBeLessThanOrEqual(257);
});

test('the rounds during a time span include their two neighbours', async () => {
  const lab = await idleLab(raft, calm);
  await pressToEnd(lab);
  const { branch } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const all = reading.whole(branch);
  expect(reading.during(branch, all[2]!.at, all[3]!.at)).toEqual(all.slice(1, 5));
});

test('a long result is cut between two of its items', () => {
  const result = Array.from({ length: 500 }, (_, index) => 100 + index);
  expect(storyStrings.en.reply('c1', { op: 'c1.1', command: 'read', outcome: 'ok', result })).toBe(
    'c1 gets the result of its request “read”: [100,101,102,103,104,105,106,107,108,109,110,…',
  );
});

test('after the user’s own fault, chapters no longer name or hide rounds', async () => {
  const lab = await idleLab(raft, presetOf(raft, 'figure-8-panels').scenario);
  await press(lab);
  expect((await onScreen(lab)).round!.name).toBe('(a) Leader elected');
  await lab.choose(parse('crash n4'));
  const { branch } = lab.store.getState();
  const names = (await readingOf(branch, 'en')).slice(branch, 1, 15, 1_000).map(({ name }) => name);
  expect(names).toContain('RequestVote (scripted)');
  expect(names.filter((name) => name.startsWith('('))).toEqual([]);
});

test('a run that reaches the event limit ends by naming it', async ({ onTestFinished }) => {
  const limit = vi.spyOn(LIMITS as { moments: number }, 'moments', 'get').mockReturnValue(300);
  onTestFinished(() => limit.mockRestore());
  const { ending, moments } = await tell(raft, calm, 60_000);
  expect(ending).toMatchObject({
    name: 'Event limit',
    text: `The run reaches the limit of 300 events at ${moments.at(-1)!.world.now} ms, and nothing later is simulated.`,
  });
});
