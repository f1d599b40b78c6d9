/** @module-tag slow */
import { expect, test } from 'vitest';
import { readShape } from '#app/tool-pages/explore/shape.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { Fuzzer } from './fuzzer.ts';
import type { FaultKind } from './shape.ts';

const load = (name: string) => plugins.find((source) => source.name === name)!.load();

async function fuzz(plugin: ProtocolPlugin, faults: readonly FaultKind[], last: number) {
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: 1, step: 1, shape: { faults } });
  fuzzer.last = last;
  return { found: fuzzer.advance(Infinity), events: fuzzer.tally.events };
}

test.each(['raft', 'zab'])('%s violates no property on slow disks', async (name) => {
  const { found, events } = await fuzz(await load(name), ['slow-disk', 'crash', 'partition'], 20);
  expect(found?.verdict).toBeUndefined();
  expect(events).toBeGreaterThan(5_000);
});

test('three-phase commit guarantees neither a commit nor a deadline while a disk is slow', async () => {
  const plan = '1ms slow disk n2 250ms; 2s request c1 put x 1';
  const { record } = planOutcome(await load('three-phase'), plan, { servers: 3 });
  const unchecked = record.verdicts().results.filter(({ state }) => state === 'not-checked');
  expect(unchecked.map(({ name }) => name)).toEqual(['AC3', 'AC5', 'NB']);
});

test.each([
  ['raft', 'AppendEntries'],
  ['zab', 'sync'],
])('the tests catch a %s server that acknowledges before its sync', async (name, trigger) => {
  const hasty = withBug<unknown, { readonly type: string }>(await load(name), ([state, effects], _before, input) => {
    const cause = input.type === 'message' ? input.message.type : input.type === 'timer' ? input.timer : null;
    if (cause !== trigger) return [state, effects];
    return [state, effects.map((effect) => (effect.type === 'persist' ? { ...effect, type: 'write' } : effect))];
  });
  const { found } = await fuzz(hasty, ['slow-disk', 'crash'], 50);
  expect(found?.verdict.property).toBe('MessageOnDisk');
});

test('a lock service refuses the fault', async () => {
  const plugin = await load('zookeeper-lock');
  const { loadErrors } = readShape(plugin, await plugin.randomTests(), { faults: ['slow-disk'] });
  expect(loadErrors.map((error) => explain(error, 'en'))).toEqual([
    'slow-disk cannot be injected here: the checks of the locks do not allow for a slow disk; pause the server instead.',
  ]);
});
