/** @module-tag slow */
import { expect, test } from 'vitest';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { linkTo, openFragment } from './address.ts';

async function linkAt(plugin: ProtocolPlugin, ms: number): Promise<string> {
  const lab = await idleLab(plugin, plugin.scenarios[0]!.scenario);
  await goTo(lab, ms);
  return `#${(await linkTo(lab)).fragment}`;
}

const after = (wait: Promise<void>, plugin: ProtocolPlugin): PluginSource => ({
  name: plugin.protocol.name,
  load: () => wait.then(() => plugin),
});

test('a second link opens even if the first one appears while it is loading', async () => {
  const [first, second] = [await linkAt(paxos, 0), await linkAt(raft, 2000)];
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  const replay = Promise.withResolvers<void>();
  const download = Promise.withResolvers<void>();
  const requested = Promise.withResolvers<void>();
  const sources = [after(Promise.resolve(), paxos), after(download.promise, raft)];
  const openShared = lab.openShared.bind(lab);
  lab.openShared = (...given) => (requested.resolve(), openShared(...given));
  void lab.screen.queue(() => replay.promise);
  const openingFirst = openFragment(lab, sources, first);
  await requested.promise;
  const openingSecond = openFragment(lab, sources, second);
  await expect.poll(() => lab.store.getState().fetching).not.toBeNull();
  replay.resolve();
  await openingFirst;
  download.resolve();
  await openingSecond;
  const { plugin, problem } = lab.store.getState();
  expect([plugin.protocol.name, problem]).toEqual(['raft', null]);
});

test('a link that finishes loading after a later one leaves that one alone', async () => {
  const [first, second] = [await linkAt(raft, 2000), await linkAt(paxos, 0)];
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  const download = Promise.withResolvers<void>();
  const sources = [after(download.promise, raft), after(Promise.resolve(), paxos)];
  const openingFirst = openFragment(lab, sources, first.replace(/open=.*/, 'open=network'));
  await expect.poll(() => lab.store.getState().fetching).not.toBeNull();
  await openFragment(lab, sources, second);
  download.resolve();
  await openingFirst;
  const { plugin, problem } = lab.store.getState();
  expect([plugin.protocol.name, problem, lab.screen.drawers.getState().tab]).toEqual(['paxos', null, null]);
});
