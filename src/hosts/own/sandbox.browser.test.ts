/** A user's protocol gives the same run in the page and in a worker as it does in Node (`sandbox.test.ts`). */
import { expect, test } from 'vitest';
import { signature } from '#app/share/signature.ts';
import { replay } from '#kernel/replay.ts';
import { traceUntil } from '#model/trace.ts';
import { DRAWING } from '#testing/own-protocols/own-files.ts';
import { loadOwnPlugin } from './load.ts';
import { verifyInWorker } from './verifier.ts';

test('the page computes the same checksum', async () => {
  const { protocol, scenarios } = await loadOwnPlugin(DRAWING.source);
  expect(signature(replay(protocol, traceUntil(scenarios[0]!.scenario, [], 50)).at(-1)!.world)).toBe(DRAWING.checksum);
});

test('a worker draws the same numbers', async () => {
  const [result] = await verifyInWorker({ source: DRAWING.source, tests: { Draws: { plan: '' } } });
  expect(result?.failure?.params).toEqual({ own: DRAWING.drawn });
});
