import { expect, onTestFinished, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { assemble } from '#app/share/scenario.ts';
import { linkTo } from '#app/site/address/address.ts';
import { openAtEnd } from '#app/tool-pages/explore/watch.ts';
import { traceUntil } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';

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
  lab.undo();
  await settled(lab);
  expect(titleNow()).toBe('A test');
});

test('the page knows that a random test chose the settings, until the user changes them', async () => {
  const { scenario } = assemble(zookeeperLock, { settings: { sessionTimeout: '30s' } });
  const lab = await idleLab(zookeeperLock, scenario);
  onTestFinished(() => lab.dispose());
  const isRandom = () => lab.store.getState().provenance.hasRandomSettings === true;
  await openAtEnd(lab, zookeeperLock, { trace: traceUntil(scenario, [], 20) });
  expect(isRandom()).toBe(true);
  const { shared } = await decodeLink(plugins, `#${(await linkTo(lab)).fragment}`);
  expect(shared!.provenance).toEqual({ hasRandomSettings: true });
  await lab.run.restartFrom({ ...scenario, seed: 2 });
  expect(isRandom()).toBe(true);
  await lab.run.restartFrom({ ...scenario, config: { sessionTimeout: 20_000 } });
  expect(isRandom()).toBe(false);
});
