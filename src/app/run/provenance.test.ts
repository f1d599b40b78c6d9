import { expect, onTestFinished, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { traceUntil } from '#model/trace.ts';
import { gossipPlugin } from '#testing/gossip-plugin.ts';
import { idleLab } from '#testing/idle-lab.ts';

test('a run’s provenance lasts until its scenario changes, and Undo brings it back', async () => {
  const { scenario } = assemble(gossipPlugin, {});
  const lab = await idleLab(gossipPlugin, scenario);
  onTestFinished(() => lab.dispose());
  const { run } = lab;
  const titleNow = () => run.store.getState().provenance.testTitle;
  const shared = { trace: traceUntil(scenario, [], 0), position: 0, checksum: null };
  await run.openShared(gossipPlugin, { ...shared, provenance: { testTitle: 'A test' } }, null);
  await run.restartFrom(scenario);
  await run.openShared(gossipPlugin, shared, null, true);
  expect(titleNow()).toBe('A test');
  await run.restartFrom({ ...scenario, seed: 2 });
  expect(titleNow()).toBeUndefined();
  run.undo();
  expect(titleNow()).toBe('A test');
});
