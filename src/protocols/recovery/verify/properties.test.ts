import { describe, expect, test } from 'vitest';
import plugin from '#protocols/recovery/index.ts';
import type { Durable, Message, State } from '#protocols/recovery/node/state.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withStep, withWrongResult } from '#testing/checkers/planted-effects.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const WRITE = '100ms request c1 put a 1';

test.each([
  ['get a', '1', 'never-written'],
  ['count', 1, 0],
])('a wrong result of %s violates RestoredStateExisted', (query, from, to) => {
  const plan = `${WRITE}; 300ms request c1 ${query}`;
  expect(planResults(plugin, plan).violated).toEqual([]);
  expect(planResults(withWrongResult(plugin, from, to), plan).violated).toEqual(['RestoredStateExisted']);
});

test('a write that is acknowledged but not logged violates AcknowledgedWritesSurvive', () => {
  const forgetful = withStep<State, Message, Durable>(plugin, (step) => (state, input) => {
    const [next, effects] = step(state, input);
    if (input.type !== 'message' || input.message.type !== 'ClientRequest') return [next, effects];
    return [state, effects.filter((effect) => effect.type === 'send' && effect.to === 'c1')];
  });
  expect(planResults(forgetful, WRITE).violated).toEqual(['AcknowledgedWritesSurvive']);
});

const ignoringSegments = withStep<State, Message, Durable>(plugin, (step) => (state, input) => {
  if (input.type !== 'message' || input.message.type !== 'SegmentFile') return step(state, input);
  return step(state, { ...input, message: { ...input.message, segment: null } });
});

test('a recovery that ignores an archived segment violates AcknowledgedWritesSurvive', () => {
  const plan = `${WRITE}; 300ms request n1 basebackup; 1s request c1 put b 2; 1500ms crash n1; 1600ms request n2 restore latest; 3s heal`;
  const parts = { settings: { wal_segment_size: 1 } };
  expect(planResults(plugin, plan, parts).violated).toEqual([]);
  expect(planResults(ignoringSegments, plan, parts).violated).toEqual(['AcknowledgedWritesSurvive']);
});

describe('a segment that is removed during a recovery', () => {
  const parts = { servers: 4, network: { latency: '10ms' }, settings: { wal_segment_size: 1, copyTime: 1000 } };

  test('excuses nothing if it is back before the recovery asks for it', () => {
    const plan = `${WRITE}; 300ms request n1 basebackup; 4s cut n3>n1; 4100ms request c1 put b 2;
      5s request n2 restore latest; 5050ms request n3 remove segment=2; 5800ms crash n1; 12s heal`;
    expect(planResults(plugin, plan, parts).violated).toEqual([]);
    expect(planResults(ignoringSegments, plan, parts).violated).toEqual(['AcknowledgedWritesSurvive']);
  });

  test.each([
    ['the archive has already sent it', '5800ms crash n1; 6035ms request n3 remove segment=2'],
    ['a retry gets it', '5900ms cut n3>n2; 6025ms request n3 remove segment=2; 7500ms crash n1; 7600ms mend n3>n2'],
  ])('excuses nothing if %s', (_, faults) => {
    const plan = `${WRITE}; 300ms request n1 basebackup; 4s cut n3>n1; 4100ms request c1 put b 2;
      5s request n2 restore latest; ${faults}; 12s heal`;
    expect(planResults(plugin, plan, parts).violated).toEqual([]);
    expect(planResults(ignoringSegments, plan, parts).violated).toEqual(['AcknowledgedWritesSurvive']);
  });

  test('is the cause of the loss, even if a history file was removed as well', () => {
    const plan = `${WRITE}; 300ms request n1 basebackup; 1500ms crash n1; 1600ms request n2 restore latest;
      3s request n2 basebackup; 4500ms request n3 remove history=2; 4600ms cut n3>n2; 4700ms request c1>n2 put b 2;
      5s request n4 restore latest; 5950ms request n3 remove segment=2; 6150ms crash n2; 8s heal`;
    const { propertyDetails } = planOutcome(plugin, plan, parts);
    expect(propertyDetails['AcknowledgedWritesSurvive']!.cause).toMatchObject({ kind: 'loss-end-of-log' });
  });
});

test('a backup from a timeline with a reused number does not lead to the child of the former timeline', () => {
  // Timeline 3 forks from the first timeline 2. n4 takes that number again, and closes segment 1 before its backup.
  const plan = `${WRITE}; 300ms request n1 snapshot; 500ms crash n1; 600ms request n2 restore snapshot;
    900ms request n2 restore-point p; 1s request c1>n2 put b 2; 1100ms request c1>n2 put c 3;
    1300ms request n2 restore name=p; 1600ms request n3 remove history=2; 1700ms request n4 restore snapshot;
    2s request n4 basebackup; 2300ms request n2 promote; 2500ms request c1>n2 put d 4; 2600ms request c1>n2 put e 5;
    2800ms request n4 restore latest backup=b2; 3500ms heal`;
  const settings = { wal_segment_size: 4, recovery_target_action: 'pause' };
  const { record } = planOutcome(plugin, plan, { servers: 4, settings });
  expect(record.verdicts().violated).toEqual([]);
  expect(record.whyLost('c1.4')).toContain('committed on another timeline');
});

describe('a server cannot excuse its own recovery', () => {
  const parts = { settings: { wal_segment_size: 1, recovery_target_action: 'promote' } };
  const HISTORY = `${WRITE}; 300ms request n1 basebackup; 1s request c1 put b 2; 1100ms request c1 put c 3;
    1200ms request c1 delete-all; 1500ms crash n1`;
  const aiming =
    (value: number) =>
    (message: Message): Message =>
      message.type === 'BackupFiles' ? { ...message, target: { kind: 'xid', value, inclusive: true } } : message;
  const refusing =
    (problem: 'no-backup' | 'broken-chain') =>
    (message: Message): Message =>
      message.type === 'BackupFiles' ? { type: 'BackupUnavailable', id: message.id, problem } : message;
  const blind = (message: Message): Message =>
    message.type === 'SegmentFile' ? { ...message, segment: null } : message;

  sweep([
    ['stopping before the target', 'xid=3', aiming(2), 'AcknowledgedWritesSurvive'],
    ['replaying past the target', 'xid=3', aiming(4), 'MistakeUndone'],
    ['replaying the delete', 'before-delete', aiming(4), 'MistakeUndone'],
    ['ignoring an archived segment', 'xid=3', blind, 'RecoverySucceeds'],
    ['ignoring a backup', 'xid=3', refusing('no-backup'), 'RecoverySucceeds'],
    ['rejecting a complete chain', 'xid=3', refusing('broken-chain'), 'RecoverySucceeds'],
  ])('%s is a violation', (_title, target, change, property) => {
    const plan = `${HISTORY}; 1600ms request n2 restore ${target}; 3s heal`;
    const faulty = withStep<State, Message, Durable>(
      plugin,
      (step) => (state, input) =>
        step(state, input.type === 'message' ? { ...input, message: change(input.message) } : input),
    );
    expect(planResults(plugin, plan, parts).violated).toEqual([]);
    expect(planResults(faulty, plan, parts).violated).toEqual([property]);
  });
});
