/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun } from '#app/play/compare/change-run.ts';
import { signature } from '#app/share/signature.ts';
import { parse } from '#model/text.ts';
import { LIMITS } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';

const { scenario } = raft.scenarios[0]!;
const endOf = ({ store }: Lab): string => signature(store.getState().branch.moments.at(-1)!.world);
const cachedRuns = ({ screen }: Lab): number => new Set(screen.work.cache.branches.map(({ runId }) => runId)).size;
const setHeartbeat = (lab: Lab, heartbeat: number) =>
  changeRun(lab, ({ config }) => ({ config: { ...config, heartbeat } }));

test('a run that neither Undo nor Redo can reach is freed', async () => {
  const lab = await idleLab(raft, scenario, 300);
  await setHeartbeat(lab, 41);
  lab.undo();
  await settled(lab);
  expect(cachedRuns(lab)).toBe(2);
  await lab.choose(parse('crash n1'));
  expect(cachedRuns(lab)).toBe(1);
});

test('edits of a long run keep only the previous one in memory, and Undo replays the others', async () => {
  const lab = await idleLab(raft, scenario);
  const length = LIMITS.moments / 8 + 1_000;
  await lab.openShared(
    raft,
    { trace: { version: 1, scenario, script: [], length }, position: length, checksum: null },
    null,
  );
  const end = endOf(lab);
  for (const heartbeat of [41, 42]) await setHeartbeat(lab, heartbeat);
  expect(cachedRuns(lab)).toBe(2);
  lab.undo();
  lab.undo();
  await settled(lab);
  expect([endOf(lab), lab.store.getState().cursor]).toEqual([end, length]);
}, 60_000);
