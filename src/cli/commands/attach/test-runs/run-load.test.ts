/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { start } from '#cli/commands/attach/live/start.ts';
import { verdictOf } from '#cli/commands/attach/report/verdict.ts';
import { createRun } from '#cli/commands/attach/setup.ts';
import { finishWorkload } from '#cli/commands/attach/workloads/clients.ts';
import { inPlaceSetup, onTestClock } from '#testing/attach/in-place.ts';
import { kafka } from '#testing/attach/workloads/programs.ts';
import { runLoad } from './run-load.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('clients stop before the event limit, so that the run still gets its final reads and a verdict', async () => {
  const flags = '--test -w kafka --nodes 2 --rate 100 --time-limit 20'.split(' ');
  const setup = { ...(await inPlaceSetup(kafka(), flags)), mode: 'maelstrom' } as const;
  const live = createRun(setup);
  await onTestClock(start(live, () => undefined));
  const clients = await onTestClock(runLoad(live, setup, 1_000));
  await onTestClock(finishWorkload(live, setup.load));
  live.close();
  const { state, lines } = await verdictOf(live.branch, { pace: { lag: live.lag.read(), ...clients } });
  expect(live.world.seq).toBeLessThan(1_000);
  expect(clients.rate!.reached).toBeGreaterThan(70);
  expect([state, lines[1]]).toEqual(['pass', expect.stringMatching(/clients stopped after 0\.\d s/)]);
});
