/** The scenarios, the measurements, the properties with planted faults, bad input and random tests. */
import { describe, expect, test } from 'vitest';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RecoveryPanel } from '#model/panels/panels.ts';
import { printPlan } from '#model/text.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { runPlan, runScenario } from '#testing/subjects/recovery-run.ts';
import { errorsIn, runAndCheck } from '#testing/runs/run-and-check.ts';
import { expectVerdict, presetOf, replayScenario } from '#testing/runs/scenario-run.ts';
import recovery from './index.ts';
import type { ScenarioId } from './scenarios/scenarios.ts';

const EXCUSED = 'failed-not-guaranteed';
const runPreset = (id: ScenarioId) => runScenario(presetOf(recovery, id).scenario, presetOf(recovery, id).until);

/** The row a is in the backup, b is archived in segment 2, and c is in the open segment. */
const START = `
  100ms request c1 put a 1
  200ms request n1 basebackup
  400ms request c1 put b 2
  500ms request n1 switch-wal
  600ms request c1 put c 3`;

describe('scenarios', () => {
  const OUTCOMES: { readonly [id in ScenarioId]: readonly [property: string, lost: number] } = {
    'point-in-time': ['AcknowledgedWritesSurvive', 1],
    'replica-is-not-a-backup': ['MistakeUndone', 0],
    'inclusive-target': ['MistakeUndone', 0],
    'unarchived-log': ['AcknowledgedWritesSurvive', 6],
    'archive-gap': ['AcknowledgedWritesSurvive', 2],
    'broken-chain': ['RecoverySucceeds', 0],
    'delayed-replica': ['MistakeUndone', 0],
    'snapshot-loop': ['AcknowledgedWritesSurvive', 12],
    'fuzzy-backup': ['RestoredStateExisted', 0],
    'reused-timeline': ['ArchiveNeverOverwritten', 1],
  };

  test.each(Object.keys(OUTCOMES) as ScenarioId[])('%s ends as described', (id) => {
    expectVerdict(recovery, id, replayScenario(recovery, id));
    const { outcome, measurements, lostWrites } = runPreset(id);
    expect([outcome.property, lostWrites.length]).toEqual(OUTCOMES[id]);
    expect(measurements.rejectedCommands).toEqual([]);
  });

  test('the changes that the guides suggest reduce the loss as they say', () => {
    const { scenario, until } = presetOf(recovery, 'unarchived-log');
    const config = { ...scenario.config, archive_timeout: 200 };
    expect(runScenario({ ...scenario, config }, until).lostWrites).toHaveLength(2);
    const loop = printPlan(presetOf(recovery, 'snapshot-loop').scenario.plan);
    const { measurements, lostWrites } = runPlan([loop.replaceAll('restore snapshot', 'restore wal=keep')], {
      copyTime: 5,
    });
    expect([lostWrites, measurements.recoveries.at(-1)!.timeline]).toEqual([[], 4]);
  });

  test('the chart shows the gap, the lost writes, RPO and RTO', () => {
    const { moments, observed } = replayScenario(recovery, 'archive-gap');
    const { rows, figures, summary } = recovery.views.en.panels(moments.at(-1)!, observed)[1] as RecoveryPanel;
    expect(rows.slice(1, 3).map(({ items }) => items.map(({ kind }) => kind))).toEqual([
      ['write', 'write', 'lost', 'lost'],
      ['archived', 'archived', 'missing', 'archived'],
    ]);
    expect(figures.map(({ value }) => value)).toEqual(['0', '2', '590 ms', '310 ms']);
    expect(summary.mood).toBe('bad');
  });
});

describe('measurements', () => {
  test('RPO runs from the first lost write to the crash, and RTO from the crash to the opening', () => {
    const { measurements, propertyDetails } = runPlan([START, '700ms crash n1', '1000ms request n4 restore']);
    // Four round trips, 1 MB to copy and one record to replay.
    const openedAt = 1_000 + 4 * 20 + 20 + 10;
    expect(measurements.recoveries[0]).toMatchObject({ rpoMs: 700 - 610, rtoMs: openedAt - 700, lostWrites: ['c1.3'] });
    expect(propertyDetails['AcknowledgedWritesSurvive']).toMatchObject({
      failure: 'n4 lacks 1 acknowledged write (c1.3), not in the archived log.',
      reason: 'PostgreSQL does not guarantee durability for writes that were not archived.',
    });
  });

  test('RPO leaves out the idle time before the first lost write, and the archive is not said to have that write', () => {
    const plan =
      '100ms request n1 basebackup; 1s request c1 put a 1; 50100ms request c1 put b 1; 50200ms crash n1; 50200ms crash n2; 51s request n4 restore';
    const parts = { settings: { archive_timeout: '1s' }, network: { latency: '10-10ms' } };
    const { values, lines } = planOutcome(recovery, plan, parts).record.measurements()!;
    expect(values).toMatchObject({ rpoMs: 50_200 - 50_110 });
    expect(lines.at(-1)!.text).toBe(
      'The archive can restore the current state of timeline 2, which lacks the lost writes.',
    );
  });

  test('RPO of a point-in-time recovery runs from its target until the old primary stops', () => {
    // n1 goes on serving for one round trip to the archive after the command.
    expect(runPreset('point-in-time').measurements).toMatchObject({ rpoMs: 1_400 + 20 - 700 });
  });

  test('undoing only the mistake loses nothing, and RTO counts from the mistake', () => {
    const plan = [
      '700ms request c1 delete-all',
      '800ms request n1 switch-wal',
      '1000ms request n1 restore before-delete',
      '1500ms request n1 promote',
    ];
    const { measurements, outcome, servers } = runPlan([START, ...plan]);
    expect(measurements.recoveries[0]).toMatchObject({ rpoMs: 0, rtoMs: 1_520 - 710, lostWrites: [] });
    expect(measurements).toMatchObject({ rpoMs: 0, rtoMs: 810, outageSince: null });
    expect(servers['n1']).toMatchObject({ role: 'primary', timeline: 2, rows: { a: '1', b: '2', c: '3' } });
    expect(outcome.state).toBe('holds');
  });

  test('a recovery that replays the mistake has no RPO or RTO, and the outage continues', () => {
    expect(runPreset('delayed-replica').measurements).toMatchObject({ rpoMs: null, rtoMs: null, outageSince: 1_510 });
  });

  test('an incremental backup costs only the changed rows, and its chain restores deletions too', () => {
    const plan = [
      '700ms request c1 delete a',
      '800ms request n1 basebackup incremental',
      '1000ms request n4 restore immediate',
    ];
    const { measurements } = runPlan([START, ...plan]);
    expect(measurements.backups.at(-1)).toEqual({ name: 'b2', kind: 'incremental', parent: 'b1', bytes: 2 * 2 ** 20 });
    expect(measurements.recoveries).toMatchObject([{ backups: ['b1', 'b2'], bytes: 3 * 2 ** 20 }]);
    expect(measurements.recoveries[0]!.rows).toEqual({ b: '2', c: '3' });
  });

  test('the writes at risk are those that a restore then loses', () => {
    for (const fault of [[], ['650ms request n3 remove segment=2']]) {
      const before = runPlan([START, ...fault]).measurements.unrestorableWrites;
      expect(before).toHaveLength(1 + fault.length);
      expect(runPlan([START, ...fault, '700ms request n4 restore']).lostWrites).toEqual(before);
    }
  });

  test('writes that the old primary accepts after a recovery count as lost', () => {
    const { lostWrites, propertyDetails } = runPlan([START, '700ms request n2 promote', '900ms request c1 put d 4']);
    expect(lostWrites).toEqual(['c1.4']);
    expect(propertyDetails['AcknowledgedWritesSurvive']!.failure).toContain('old primary');
  });
});

describe('recovery', () => {
  test('a target inside a backup is before the consistent point', () => {
    const plan = [
      '700ms request n1 basebackup',
      '710ms request c1 put d 4',
      '1000ms request n4 restore xid=4 inclusive=off backup=b2',
    ];
    expect(runPlan([START, ...plan]).measurements.recoveries).toMatchObject([{ problem: 'not-consistent' }]);
  });

  test('strictRecovery refuses a time before the backup', () => {
    const { measurements } = runPlan([START, '700ms request n4 restore time=50ms'], { strictRecovery: true });
    expect(measurements.recoveries).toMatchObject([{ problem: 'backup-after-target' }]);
  });

  test('a primary keeps its data if there is no backup to restore', () => {
    const { servers, properties } = runPlan(['100ms request c1 put a 1', '200ms request n1 restore']);
    expect(servers['n1']).toMatchObject({ role: 'primary', rows: { a: '1' } });
    expect(properties['RecoverySucceeds']).toBe(EXCUSED);
  });

  test('segments wait for an archive that is down', () => {
    const { measurements } = runPlan(['450ms crash n3', START, '700ms request n1 switch-wal', '900ms restart n3']);
    expect(measurements.segments.map(({ number }) => number)).toEqual([1, 2, 3]);
  });

  test('without archive_mode, only the backup can be restored', () => {
    const { lostWrites, properties } = runPlan([START, '700ms request n4 restore'], { archive_mode: false });
    expect([lostWrites, properties['NoArchiveGap']]).toEqual([['c1.2', 'c1.3'], 'not-applicable']);
  });
});

describe('properties', () => {
  const INCREMENTAL = ['700ms request n1 basebackup incremental', '900ms request n3 remove backup=b1'];
  test.each([
    ['archive-before-recycle', 'NoArchiveGap', ['450ms crash n3', '650ms restart n3', '700ms request n1 switch-wal']],
    ['sync-archive', 'NoArchiveGap', ['550ms crash n3 lose 1', '650ms restart n3', '700ms request n1 switch-wal']],
    [
      'replay-backup-log',
      'RestoredStateExisted',
      ['700ms request n1 basebackup', '720ms request c1 put a 9', '900ms request n4 restore'],
    ],
    ['check-backup-chain', 'RestoredStateExisted', [...INCREMENTAL, '1000ms request n4 restore']],
    [
      'stop-at-gap',
      'RestoredStateExisted',
      ['700ms request n1 switch-wal', '800ms request n3 remove segment=2', '900ms request n4 restore'],
    ],
    [
      'new-timeline',
      'ArchiveNeverOverwritten',
      ['700ms request n1 restore immediate action=promote', '900ms request c1 put d 4', '1000ms request n1 switch-wal'],
    ],
  ])('without %s, %s is violated', (rule, property, plan) => {
    expect(runPlan([START, ...plan], {}, { off: [rule] }).properties[property]).toBe('violated');
    expect(runPlan([START, ...plan]).outcome.state).not.toBe('violated');
  });

  test('a primary that does not sync its commits violates durability', () => {
    const step: ProtocolPlugin['protocol']['step'] = (state, input) => {
      const [next, effects] = recovery.protocol.step(state, input);
      return [next, effects.map((effect) => (effect.type === 'persist' ? { ...effect, type: 'write' } : effect))];
    };
    const plan = [START, '700ms crash n1 lose 1', '800ms restart n1'];
    const plugin = { ...recovery, protocol: { ...recovery.protocol, step } };
    expect(runPlan(plan, {}, { plugin }).properties['AcknowledgedWritesSurvive']).toBe('violated');
    expect(runPlan(plan).properties).toMatchObject({
      AcknowledgedWritesSurvive: 'holds',
      MistakeUndone: 'not-checked',
    });
  });

  test.each([
    ['MistakeUndone', ['700ms request c1 delete-all', '800ms request n1 switch-wal', '900ms request n1 restore']],
    ['RecoverySucceeds', ['700ms request n4 restore name=missing']],
    ['NoArchiveGap', ['700ms request n1 switch-wal', '800ms request n3 remove segment=2']],
    ['AcknowledgedWritesSurvive', ['550ms cut n1>n2', '700ms crash n1', '800ms restart n1 empty']],
    ['AcknowledgedWritesSurvive', ['550ms backup n1', '700ms crash n1', '800ms restart n1 from backup']],
    ['AcknowledgedWritesSurvive', ['550ms cut n1>n2', '700ms crash n1', '800ms request n2 promote']],
  ])('%s fails, but is not guaranteed, after %j', (property, plan) => {
    expect(runPlan([START, ...plan]).outcome).toMatchObject({ property, state: EXCUSED });
  });

  test('a delete-all counts as a failure until a recovery undoes it', () => {
    const mistake = [START, '700ms request c1 delete-all'];
    expect(runPlan(mistake).outcome).toMatchObject({ property: 'MistakeUndone', state: EXCUSED });
    const recovered = runPlan([
      ...mistake,
      '800ms request n1 switch-wal',
      '900ms request n1 restore time=650ms action=promote',
    ]);
    expect(recovered.properties['MistakeUndone']).toBe('holds');
  });

  test('under random faults, no property is violated and nothing throws', { tags: 'slow' }, async () => {
    const randomTests = await recovery.randomTests();
    for (let seed = 1; seed <= 40; seed += 1) {
      const randomTest = randomTests(seed, []);
      const { violated, world } = runAndCheck(
        recovery,
        randomTest.scenario,
        randomTest.until,
        withTornSteps(randomTest),
      );
      expect([...violated, ...errorsIn(world)], `seed ${seed}`).toEqual([]);
    }
  });
});

describe('bad input', () => {
  test.each([
    ['n1 restore time=soon', "unexpected 'time=soon'; usage: restore [time=2s"],
    ['n1 restore xid=3 name=p', "unexpected 'name=p'"],
    ['n2 promote backup=b1', "unexpected 'backup=b1'; usage: promote"],
    ['n3 remove', "'remove' needs an argument"],
    ['n1 backup', "'backup' is not a command for a server; use one of: basebackup"],
    ['c1 put a', 'usage: put key value'],
    ['c1 basebackup', 'request n1'],
  ])('the plan line "request %s" is explained', (line, message) => {
    expect(() => runPlan([`100ms request ${line}`])).toThrow(message);
  });

  test.each([
    ['n2 basebackup', 'not-primary'],
    ['n1 basebackup incremental', 'no-earlier-backup'],
    ['n1 switch-wal', 'segment-empty'],
    ['n1 remove segment=1', 'not-archive'],
    ['n3 remove segment=9', 'no-such-file'],
    ['n3 restore', 'is-archive'],
    ['n4 promote', 'nothing-to-promote'],
    ['n2 promote xid=4', 'target-not-received'],
  ])('%s is rejected: %s', (line, why) => {
    expect(runPlan([`100ms request ${line}`]).measurements.rejectedCommands).toMatchObject([{ why }]);
  });
});
