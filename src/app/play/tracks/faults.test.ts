import { expect, test } from 'vitest';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parse } from '#model/text.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { flagOf } from './faults.ts';

const scenario = toyScenario();

/** Applies a line after the given number of scheduled events, and returns its flag. */
const flagAfter = (events: number, line: string) => {
  const { world } = [...play(toy, scenario, clockScheduler(scenario), events)].at(-1)!;
  return flagOf(apply(toy, scenario, world, parse(line)), world);
};

test.each([
  ['crash n1', false],
  ['pause n1', false],
  ['slow n1-n2 50-90ms', false],
  ['slow n1-n2 off', true],
  ['lossy n1-n2 off', true],
  ['loss 10%', false],
  ['loss 0%', true],
  ['request c1 put x 1', true],
])('%s is a flag; harmless: %s', (line, harmless) => {
  expect(flagAfter(7, line)).toMatchObject({ text: line, harmless, error: null });
});

test('a node that crashes during any step gets a flag with its error', () => {
  expect(flagAfter(7, 'request c1 fail')).toMatchObject({ harmless: false, error: 'told to fail' });
  expect(flagAfter(7, 'fire n1 greet cut 0')).toMatchObject({ harmless: false, error: null });
  expect(flagAfter(0, 'restart n1 cut 0')).toMatchObject({ harmless: false, error: null });
});

test('ordinary events get no flag', () => {
  expect(flagAfter(0, 'restart n1')).toBeNull();
  expect(flagAfter(7, 'fire n1 greet')).toBeNull();
});
