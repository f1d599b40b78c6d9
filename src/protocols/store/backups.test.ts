/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { measureResult } from '#library/measure.ts';
import type { Scenario } from '#model/trace.ts';
import {
  claimsNamed,
  failuresOf,
  measureStore,
  notesNamed,
  playStore,
  repliesIn,
} from '#testing/subjects/store-run.ts';
import type { StoreMoment } from '#testing/subjects/store-run.ts';
import plugin from './index.ts';
import { timeOfVersion } from './node/machine-state.ts';
import { REPLICATIONS } from './node/settings.ts';
import { storeScenario } from './scenarios/scenarios.ts';

/** One line every 100 ms, from 500 ms on. A command goes to the client if it names a URI, and else to the monitor. */
const script = (...lines: string[]): string =>
  lines.map((line, i) => `${500 + 100 * i}ms request ${line.includes(' /') ? 'c1' : 'monitor'} ${line}`).join('\n');

function readsAfter(config: Scenario['config'], lines: string[], faults = ''): readonly (string | null)[] {
  const moments = playStore(
    storeScenario({ shards: 2, ...config }, `${script(...lines)}\n${faults}`),
    600 + 100 * lines.length,
  );
  return repliesIn(moments).flatMap(({ op, item }) => (op === 'get' ? [item?.value ?? null] : []));
}

describe('single requests', () => {
  const LINES = ['post /x', 'backup', 'post /x', 'post /y', 'restore'];

  test('a restore returns to the latest backup', () => {
    expect(readsAfter({}, [...LINES, 'get /x', 'get /y'])).toEqual(['c1.1', null]);
  });

  test('a restore continues after the monitor has restarted', () => {
    const lines = [...LINES, 'get /z', 'get /z', 'get /z', 'get /z', 'get /z', 'get /x', 'get /y'];
    expect(readsAfter({}, lines, '900ms crash monitor\n950ms restart monitor').slice(-2)).toEqual(['c1.1', null]);
  });

  test('the writes that a restore undoes are counted as lost', () => {
    const run = measureStore(storeScenario({}, script(...LINES)), 1_000);
    expect(run.wrongAnswers!.byProperty).toEqual({ AcknowledgedWritesSurvive: 2 });
    expect(failuresOf(run)).toEqual({ AcknowledgedWritesSurvive: 'failed-not-guaranteed' });
  });

  test('the cache forgets deleted and undone values', () => {
    const lines = ['post /x', 'backup', 'delete-keys x', 'get /x', 'restore', 'get /x', 'post /x', 'restore', 'get /x'];
    expect(readsAfter({ cache: true }, lines)).toEqual([null, 'c1.1', 'c1.1']);
  });

  test('a pattern deletes the keys with a prefix', () => {
    const lines = ['post /a1', 'post /a2', 'post /b', 'delete-keys a*', 'get /a1', 'get /a2', 'get /b'];
    expect(readsAfter({}, lines)).toEqual([null, null, 'c1.3']);
  });

  test.each([
    ['snapshots', 'c1.1'],
    ['continuous', 'c1.2'],
  ])('with backup=%s, a restore to just before a deletion returns the value of %s', (backup, value) => {
    const lines = ['post /x', 'backup', 'post /x', 'delete-keys *', 'backup', 'restore to 790ms', 'get /x'];
    expect(readsAfter({ backup }, lines)).toEqual([value]);
  });

  test('a second restore can undo the first', () => {
    const lines = ['post /x', 'post /x', 'restore to 590ms', 'get /x', 'restore to 690ms', 'get /x'];
    expect(readsAfter({ backup: 'continuous' }, lines)).toEqual(['c1.1', 'c1.2']);
  });

  test('a restore without a suitable backup says why, and changes nothing', () => {
    const plan = script('restore', 'backup', 'restore to 100ms', 'restore to 9s');
    const moments = playStore(storeScenario({ shards: 1 }, plan), 900);
    expect(notesNamed(moments, 'no-usable-backup').map(({ reason }) => reason)).toEqual([
      'none',
      'too-early',
      'future',
    ]);
    expect(claimsNamed(moments, 'restores')).toEqual([]);
  });

  test('a measured run warns about a restore that did nothing', () => {
    const scenario = storeScenario({ shards: 1, rate: 1 }, script('restore'));
    expect(measureResult(plugin, scenario, measureStore(scenario, 600)).warnings).toEqual([
      'At 500ms, monitor cannot restore the store. It has not made a backup yet.',
    ]);
  });

  test('periodic backups keep the latest ten', () => {
    const plan = '1950ms request monitor restore to 500ms\n1960ms request monitor restore to 1500ms';
    const moments = playStore(storeScenario({ shards: 1, backup: 'continuous', backupInterval: 100 }, plan), 2_100);
    expect(notesNamed(moments, 'no-usable-backup')).toEqual([{ reason: 'too-early' }]);
    expect(notesNamed(moments, 'ends-restore')).toEqual([{ time: 1_500 }]);
  });
});

describe('under load', () => {
  const LOAD = { shards: 2, rate: 150, keys: 60, keyDistribution: 'uniform' };

  /** The restored value of each key, and the value that it had at the restored time according to the responses. */
  function restoredAndActual(moments: readonly StoreMoment[]) {
    const all = claimsNamed(moments, 'restores');
    const { task, after } = all.at(-1)!;
    const items = all.filter((claim) => claim.task === task).flatMap((claim) => claim.items);
    const writes = repliesIn(moments)
      .flatMap(({ op, key, item }) =>
        op !== 'get' && item !== null && item.version <= after ? [[key, item] as const] : [],
      )
      .toSorted(([, a], [, b]) => a.version - b.version);
    return { time: timeOfVersion(after), restored: Object.fromEntries(items), actual: Object.fromEntries(writes) };
  }

  test.each(REPLICATIONS)('%s restores a point in time after keys have moved and been deleted', (replication) => {
    const plan = `1s request monitor add-shards 1
      1500ms request monitor delete-keys *
      1700ms request monitor add-shards 1
      1700ms request monitor restore to 1400ms`;
    const config = {
      ...LOAD,
      replication,
      backup: 'continuous',
      backupInterval: 700,
      archiveInterval: 300,
      cache: true,
    };
    const { time, restored, actual } = restoredAndActual(playStore(storeScenario(config, plan), 2_200));
    expect(time).toBe(1_400);
    expect(Object.keys(actual).length).toBeGreaterThan(30);
    expect(restored).toEqual(actual);
  });

  const SLOW_COPY = '900ms slow monitor>leader:s2 200ms\n1s request monitor backup\n1s request monitor restore';

  test('a backup is one instant, although the shards are copied at different times', () => {
    const { restored, actual } = restoredAndActual(playStore(storeScenario(LOAD, SLOW_COPY), 1_800));
    expect(restored).toEqual(actual);
  });

  test('without consistent-backup, a restore has later writes but lacks earlier ones', () => {
    const scenario = { ...storeScenario(LOAD, SLOW_COPY), off: ['consistent-backup'] };
    const { restored, actual } = restoredAndActual(playStore(scenario, 1_800));
    const newest = Math.max(...Object.values(restored).map(({ version }) => version));
    const missing = Object.entries(actual).filter(([key, item]) => restored[key]?.value !== item.value);
    expect(missing.filter(([, { version }]) => version < newest).length).toBeGreaterThan(3);
  });
});

test('a restore leaves only the writes after its target time missing', () => {
  const config = { rate: 60, shards: 1, backup: 'continuous', backupInterval: 1_000, startAfter: 500 };
  const deletion = '2s request monitor delete-keys k*';
  const wrongAnswersWith = (plan: string) => measureStore(storeScenario(config, plan), 3_000).wrongAnswers!;
  const [deleted, restored] = [deletion, `${deletion}\n2200ms request monitor restore to 1999ms`].map(wrongAnswersWith);
  expect(deleted!.missingWrites).toBe(deleted!.byProperty['AcknowledgedWritesSurvive']);
  expect(deleted!.missingWrites).toBeGreaterThan(30);
  // Half of the 60 requests per second are writes, so about 6 fall into the 200 ms that the restore undoes.
  expect(restored!.missingWrites).toBeGreaterThan(0);
  expect(restored!.missingWrites).toBeLessThan(13);
  expect(restored!.byProperty['AcknowledgedWritesSurvive']).toBeGreaterThan(deleted!.missingWrites);
});
