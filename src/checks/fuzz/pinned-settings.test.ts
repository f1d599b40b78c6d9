/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Scenario } from '#model/trace.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import raft from '#protocols/raft/index.ts';
import { withStep } from '#testing/checkers/audits.ts';
import { Fuzzer } from './fuzzer.ts';

async function fuzzWith(plugin: ProtocolPlugin, settings: Scenario['config']) {
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: 1, step: 1, shape: { settings } });
  fuzzer.last = 1;
  return { violated: fuzzer.advance(Infinity)?.verdict.property, notAudited: fuzzer.tally.audit.notAudited };
}

test('a timeout that is too short excuses a failed audit', async () => {
  expect(await fuzzWith(raft, { giveUpAfter: 20 })).toEqual({ violated: undefined, notAudited: { settings: 1 } });
});

test('a setting does not excuse a bug in the feature that it switches on', async () => {
  const silent = withStep(raft, (state, input, step) =>
    input.type === 'timer' && input.timer === 'answer' ? [state, []] : step(state, input),
  );
  expect((await fuzzWith(silent, { reads: 'lease', answerAfter: 5 })).violated).toBe('audit');
});
