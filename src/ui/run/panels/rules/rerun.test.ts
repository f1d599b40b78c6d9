import { afterEach, expect, test, vi } from 'vitest';
import { lostAt } from '#app/narration/verdicts/verdict.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { Setting } from '#model/protocol.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import zab from '#protocols/zab/index.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { rerun, withRuleToggled, withSetting } from './rerun.ts';

afterEach(() => void vi.unstubAllGlobals());

const scenario: Scenario = {
  protocol: 'raft',
  servers: ['n1'],
  clients: [],
  config: {},
  off: ['a'],
  seed: 1,
  network: DEFAULT_NETWORK,
  plan: [],
  disks: {},
};

test('a rule is switched off, and on again', () => {
  expect(withRuleToggled(scenario, 'b')).toEqual({ off: ['a', 'b'] });
  expect(withRuleToggled(scenario, 'a')).toEqual({ off: [] });
});

test('only settings that differ from the default are kept', () => {
  const setting: Setting = { key: 'batch', kind: 'number', value: 16, min: 1, max: 100, unit: '' };
  expect(withSetting(zab, { preVote: false }, setting, 8)).toEqual({ preVote: false, batch: 8 });
  expect(withSetting(zab, { preVote: false, batch: 8 }, setting, 16)).toEqual({ preVote: false });
});

test('a setting with which the servers cannot start is explained, and the run is kept', async () => {
  const lab = await idleLab(zab, zab.scenarios[0]!.scenario, 100);
  const { branch } = lab.store.getState();
  await rerun(lab, { config: { observers: 'n77' } });
  expect(lab.store.getState().problem?.detail).toContain("'n77' is not a server");
  expect(lab.store.getState().branch).toBe(branch);
});

test('choosing another product repeats the user’s actions at the same times', async () => {
  const lab = await idleLab(primaryBackup, primaryBackup.scenarios[0]!.scenario, 240);
  await lab.choose({ type: 'crash', node: 'n1' });
  await lab.choose({ type: 'request', node: 'n2', command: 'promote' });
  await goTo(lab, 280);
  const lost = () => lostAt(lab.store.getState().branch, lab.store.getState().cursor);
  expect(lost()).toEqual(['c1.1', 'c1.2']);
  await rerun(lab, { config: { preset: 'postgres-sync' } });
  expect(lab.store.getState()).toMatchObject({ time: 280, problem: null });
  expect(lab.trace().script.map(([, at, { type }]) => [at, type])).toEqual([
    [240, 'crash'],
    [240, 'request'],
  ]);
  expect(lost()).toEqual([]);
});
