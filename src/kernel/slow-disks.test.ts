import { expect, test } from 'vitest';
import type { Protocol } from '#model/protocol.ts';
import { diskWaitsIn } from '#model/slow-disk.ts';
import { parse, parsePlan, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { apply } from './kernel.ts';
import { refusal } from './permits.ts';
import { checksum, play } from './replay.ts';
import { clockSchedulerUntil } from './schedule.ts';

// Every 100 ms, n1 sends n2 a greeting, which takes 10 ms. n2 persists it and then replies.
const plain = toy as Protocol;
/** Persists in the step of its timer, and nowhere else. */
const syncsOnTimer: Protocol = {
  ...plain,
  step(state, input) {
    const [next, effects] = plain.step(state, input);
    const others = effects.filter(({ type }) => type !== 'persist');
    return [next, input.type === 'timer' ? [{ type: 'persist', durable: { heard: 0 } }, ...others] : others];
  },
};

const scenarioOf = (plan: string, change: Partial<Scenario> = {}): Scenario =>
  toyScenario({ plan: parsePlan(plan.replaceAll(';', '\n')), ...change });

function run(plan: string, until: number, change: Partial<Scenario> = {}, protocol = plain): readonly Moment[] {
  const scenario = scenarioOf(plan, change);
  return [...play(protocol, scenario, clockSchedulerUntil(scenario, until), 20_000)];
}

const worldAfter = (plan: string, until: number): World => run(plan, until).at(-1)!.world;

/** When n2 had an effect of this type. */
const timesOf = (type: string, moments: readonly Moment[]): readonly number[] =>
  moments
    .filter(({ node, effects }) => node === 'n2' && effects.some((one) => one.type === type))
    .map(({ world }) => world.now);

test('a step that persists happens as a whole when the sync has ended', () => {
  const moments = run('1ms slow disk n2 30ms', 250);
  expect(timesOf('persist', moments)).toEqual([140, 240]);
  const waiting = moments.findLast(({ world }) => world.now < 140)!.world;
  expect(waiting.nodes['n2']).toMatchObject({ state: { heard: 0 }, durable: null });
  expect(diskWaitsIn(waiting)).toEqual([{ node: 'n2', since: 110, until: 140, isBlocked: true }]);
  const syncs = moments.flatMap(({ choice }) => (choice?.type === 'sync' ? [print(choice)] : []));
  expect(syncs.slice(0, 2)).toEqual(['disk-sync n2 before n1>n2#1', 'disk-sync n2 done']);
});

test('the whole server waits, and its overdue timer fires afterwards', () => {
  expect(timesOf('setTimer', run('1ms slow disk n2 150ms', 270))).toEqual([0, 100, 260]);
});

test('only a background timer waits, while the server handles messages', () => {
  const moments = run('1ms slow disk n2 stuck', 320, {}, { ...syncsOnTimer, backgroundTimers: ['greet'] });
  expect(timesOf('persist', moments)).toEqual([]);
  expect(timesOf('send', moments)).toEqual([110, 210, 310]);
  expect(diskWaitsIn(moments.at(-1)!.world)).toEqual([{ node: 'n2', since: 100, until: null, isBlocked: false }]);
  expect(timesOf('send', run('1ms slow disk n2 stuck', 320, {}, syncsOnTimer))).toEqual([]);
});

test('one sync covers all the inputs that were waiting when it began', () => {
  const moments = run('1ms slow disk n2 35ms', 130, { config: { every: 10 } });
  expect(timesOf('persist', moments)).toEqual([55, 90, 90, 90, 125, 125, 125, 125]);
});

test('after a crash, the waiting step has not happened, and the disk is still slow', () => {
  const moments = run('1ms slow disk n2 30ms; 120ms crash n2; 150ms restart n2', 250);
  expect(timesOf('persist', moments)).toEqual([240]);
  expect(moments.at(-1)!.world.nodes['n2']!.durable).toEqual({ heard: 1 });
});

test.each([
  ['off', 150],
  ['20ms', 150],
  ['60ms', 170],
])('`slow disk n2 %s` applies to the sync in progress', (latency, end) => {
  expect(timesOf('persist', run(`1ms slow disk n2 stuck; 150ms slow disk n2 ${latency}`, 190))).toEqual([end]);
});

test('a paused server finishes its sync after it resumes', () => {
  expect(timesOf('persist', run('1ms slow disk n2 30ms; 120ms pause n2; 180ms resume n2', 190))).toEqual([180]);
});

test('`heal` leaves the disk slow, and `off` leaves no trace in the record', () => {
  expect(worldAfter('1ms slow disk n2 30ms; 2ms heal', 5).nodes['n2']!.disk).toEqual({ latency: 30 });
  expect(worldAfter('1ms slow disk n2 30ms; 150ms slow disk n2 off', 150).nodes['n2']).not.toHaveProperty('disk');
});

test('a long queue behind a stuck disk is delivered in full', () => {
  const moments = run('1ms slow disk n2 stuck; 300ms slow disk n2 off', 300, { config: { every: 2 } });
  expect(timesOf('persist', moments)).toEqual(Array.from({ length: 145 }, () => 300));
});

test('a message that the user delivers early needs one sync, and the recorded choice replays', () => {
  const scenario = scenarioOf('1ms slow disk n2 30ms');
  const was = worldAfter('1ms slow disk n2 30ms', 100);
  const { choice, world } = apply(plain, scenario, was, parse('deliver n1>n2#1'));
  expect(checksum(apply(plain, scenario, was, choice!).world)).toBe(checksum(world));
  const rest = [...play(plain, scenario, clockSchedulerUntil(scenario, 190), 100, world)];
  expect(timesOf('persist', rest)).toEqual([130]);
});

test.each([
  ['deliver n1>n2#1', 'waits-for-disk'],
  ['fire n2 greet', 'waits-for-disk'],
  ['request n2 exit', 'waits-for-disk'],
  ['slow disk c1 stuck', 'not-a-server'],
  ['disk-sync n1 done', 'no-sync'],
])('`%s` is refused while n2 waits for its disk', (line, kind) => {
  expect(refusal(toyScenario(), worldAfter('1ms slow disk n2 stuck', 150), parse(line))?.kind).toBe(kind);
});
