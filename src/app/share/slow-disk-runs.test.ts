/**
 * A run in which the user's own steps have to wait for a slow disk can be saved, and repeated with other servers.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { momentOf } from '#app/run/run-state.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { checksum, replay } from '#kernel/replay.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile, writeFile } from './file.ts';

async function clickRun() {
  const lab = await idleLab(raft, openingScenario(raft).scenario, 700);
  for (const line of ['slow disk n1 stuck', 'fire n1 election', 'slow disk n1 50ms']) await lab.choose(parse(line));
  return lab;
}

test('links and files keep the run and its steps', async () => {
  const lab = await clickRun();
  const { world } = momentOf(lab.store.getState());
  expect(world.nodes['n1']!.disk).toEqual({ latency: 50, sync: { began: world.now, waiting: 'server' } });
  const run = sharedRun(lab);
  const link = await decodeLink(plugins, (await encodeLink(raft, run)).fragment);
  for (const { shared, loadError } of [link, await readFile(plugins, writeFile(raft, run))]) {
    expect(loadError).toBeNull();
    expect(checksum(replay(raft.protocol, shared!.trace).at(-1)!.world)).toBe(checksum(world));
    expect(shared!.steps!.list).toEqual(run.steps!.list);
  }
});

test('the steps keep their meaning with five servers, and back with three', async () => {
  const lab = await clickRun();
  const { script } = sharedRun(lab).trace;
  await resizeRun(lab, 5);
  expect(sharedRun(lab).trace.script.map(([, , { type }]) => type)).toEqual(['slowDisk', 'fire', 'slowDisk']);
  await resizeRun(lab, 3);
  expect(sharedRun(lab).trace.script).toEqual(script);
});
