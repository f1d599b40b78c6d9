import { expect, test } from 'vitest';
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { raftIntro } from '#protocols/raft/intro.ts';

const partial = raftIntro as unknown as ProtocolPlugin;

async function labAfterElection(plugin: ProtocolPlugin) {
  const { scenario, id } = plugin.scenarios[0]!;
  const lab = new Lab(async () => ({ host: new InPlaceHost(raft.protocol), fallback: null }), plugin, scenario, {});
  await lab.open(plugin, scenario, id);
  for (let event = 0; event < 30; event++) lab.step(1);
  await lab.choose(parse('crash n1'));
  return lab;
}

test('a run that began in the introduction is checked like any other, and can still be undone', async () => {
  const [lab, usual] = [await labAfterElection(partial), await labAfterElection(raft)];
  lab.run.replacePlugin(partial, raft);
  const { plugin, branch, cursor } = lab.store.getState();
  expect([plugin, branch.plugin].every((one) => one === raft)).toBe(true);
  expect(branch.checkStates.at(-1)!.sighted).not.toEqual([]);
  expect(branch.checkStates.at(-1)!.sighted).toEqual(usual.store.getState().branch.checkStates.at(-1)!.sighted);
  expect(branch.checkStates.at(-1)!.observed).toEqual(usual.store.getState().branch.checkStates.at(-1)!.observed);
  expect(cursor).toBe(usual.store.getState().cursor);
  lab.undo();
  await expect.poll(() => lab.store.getState().cursor).toBe(cursor - 1);
  expect(lab.store.getState().branch.plugin).toBe(raft);
});
