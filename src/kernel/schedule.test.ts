import { expect, test } from 'vitest';
import { parse, print } from '#model/text.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { play } from './replay.ts';
import { scriptScheduler, clockScheduler, type Scheduler } from './schedule.ts';

const scenario = toyScenario();
const strings = (scheduler: Scheduler, length: number) =>
  [...play(toy, scenario, scheduler, length)].slice(1).map(({ choice }) => print(choice!));

test('with the clock scheduler, time never goes backwards and equal seeds give equal runs', () => {
  const moments = [...play(toy, scenario, clockScheduler(scenario), 200)];
  for (const [i, { world }] of moments.entries())
    expect(world.now).toBeGreaterThanOrEqual(moments[Math.max(0, i - 1)]!.world.now);
  expect(strings(clockScheduler(scenario), 200)).toEqual(strings(clockScheduler(scenario), 200));
});

test('a script overrides the other scheduler at its events', () => {
  expect(
    strings(
      scriptScheduler(
        [
          [4, 10, parse('crash n2')],
          [5, 20, parse('restart n2')],
        ],
        clockScheduler(scenario),
      ),
      7,
    ),
  ).toEqual(['restart n1', 'restart n2', 'restart n3', 'restart c1', 'crash n2', 'restart n2', 'fire n1 greet']);
});

test('the clock scheduler does not depend on earlier calls', () => {
  const worlds = [...play(toy, scenario, clockScheduler(scenario), 200)].map(({ world }) => world).toReversed();
  const used = clockScheduler(scenario);
  expect(worlds.map((world) => used(world))).toEqual(worlds.map((world) => clockScheduler(scenario)(world)));
});

test.each([
  ['a held message holds up no other', 'hold n1>n2#1', ['n1>n2#2', 'n1>n2#3', 'n1>n3#4', 'n3>n2#1']],
  ['a held link holds up no other link', 'hold n1>n2', ['n1>n3#4', 'n3>n2#1']],
])('%s', (_, fault, arrivals) => {
  const sends = ['n1>n2', 'n1>n2', 'n1>n2', 'n1>n3', 'n3>n2'].map((link) => `request ${link} hello`);
  const script = [...sends, fault].map((line, index) => [4 + index, 1, parse(line)] as const);
  const choices = strings(scriptScheduler(script, clockScheduler(scenario)), 10 + arrivals.length);
  expect(choices.slice(10)).toEqual(arrivals.map((packet) => `deliver ${packet}`));
});
