/** Any change in a protocol's behaviour is detected, and the failure message shows the new behaviour. */
import type { Effect } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { expect, test } from 'vitest';
import { eventText } from './digest.ts';
import { openSaved, replaySaved } from './replayed.ts';
import { savedIn } from './saved.ts';

type One = Effect<object, unknown>;

const FAULTS: readonly (readonly [what: string, change: (effect: One) => readonly One[], today: string])[] = [
  [
    'a timer under another name',
    (one) => (one.type === 'setTimer' ? [{ ...one, timer: `${one.timer}s` }] : [one]),
    'setTimer elections 150-299ms',
  ],
  [
    'a longer timer',
    (one) => (one.type === 'setTimer' ? [{ ...one, after: [one.after[0], one.after[1] + 1] }] : [one]),
    'setTimer election 150-300ms',
  ],
  [
    'one more timer, and so one more draw of chance',
    (one) => (one.type === 'setTimer' ? [one, { ...one, timer: 'other' }] : [one]),
    'setTimer other 150-299ms',
  ],
  [
    'a field of a message under another name',
    (one) => (one.type === 'send' && 'term' in one.message ? [{ ...one, message: { epoch: 1 } }] : [one]),
    'send n1 {"epoch":1}',
  ],
  [
    'one note less',
    (one) => (one.type === 'note' && one.note === 'vote-granted' ? [] : [one]),
    'send n3 {"granted":true',
  ],
];

test.each(FAULTS)('%s', async (_what, change, today) => {
  expect((await problemWith((effects) => effects.flatMap(change)))?.detail).toContain(today);
});

test('messages in another order', async () => {
  const detail = (await problemWith((effects) => effects.toReversed()))?.detail;
  expect(detail).toMatch(/send n4 .*\n.*send n3 .*\n.*send n2 .*\n.*send n1 /);
});

test('the message names the events between which the run changed', async () => {
  const late = await problemWith((effects, clock) => (clock < 400 ? effects : effects.toReversed()));
  expect(late?.title).toMatch(/^raft\/first-election: the same up to \d+, different by \d+/);
  const [, same, other] = /up to (\d+), different by (\d+)/.exec(late!.title)!;
  const times = Array.from(late!.detail.matchAll(/^#(\d+) (\d+)ms/gm), ([, seq, at]) => [Number(seq), Number(at)]);
  expect([times[0]![0], times.at(-1)![0]]).toEqual([Number(same) + 1, Number(other)]);
  expect([times[0]![1]! < 420, times.at(-1)![1]! >= 400]).toEqual([true, true]);
});

test.each([
  ['a message', (message: object) => message],
  ['a wrapped message', (message: object) => ({ type: 'Log', group: 'g1', message })],
])('a field that is added to %s changes the text unless it is listed', (_what, wrap) => {
  const textOf = (message: object, added: Record<string, string[]>) => {
    const effects = [{ type: 'send', to: 'n2', message: wrap(message) }];
    const world = { seq: 1, now: 0, prng: 0, nodes: { n1: { error: null } } };
    return eventText(
      { choice: null, node: 'n1', effects, losses: [], refused: null, world } as unknown as Moment,
      added,
    );
  };
  const vote = { type: 'RequestVoteResponse', term: 1, granted: true };
  const extended = { ...vote, votedFor: 'n2' };
  const listed = { RequestVoteResponse: ['votedFor'] };
  expect(textOf(extended, listed)).toBe(textOf(vote, {}));
  expect(textOf(extended, {})).not.toBe(textOf(vote, {}));
  expect(textOf(extended, { RequestVote: ['votedFor'] })).not.toBe(textOf(vote, {}));
  expect(textOf({ ...extended, granted: false }, listed)).not.toBe(textOf(vote, {}));
});

async function problemWith(change: (effects: readonly One[], clock: number) => readonly One[]) {
  const saved = savedIn('scenarios.txt').find(({ name }) => name === 'raft/first-election')!;
  const run = await openSaved(saved);
  const { protocol } = run.plugin;
  const step: typeof protocol.step = (state, input) => {
    const [next, effects] = protocol.step(state, input);
    return [next, change(effects as readonly One[], input.clock)];
  };
  return replaySaved(saved, { ...run, plugin: { ...run.plugin, protocol: { ...protocol, step } } });
}
