/** The options of `restore`, as they are written in postgresql.conf. */
import { expect, test } from 'vitest';
import { runPlan } from '#testing/subjects/recovery-run.ts';
import { parseOperation } from './commands.ts';

test.each([
  ["restore name='p'", 'restore name=p'],
  ['restore recovery_target_name = "p"', 'restore name=p'],
  ["restore recovery_target_time='2s'", 'restore time=2000'],
  ["restore recovery_target_time = '1.5 min'", 'restore time=90s'],
  ["restore recovery_target_action='promote'", 'restore action=promote'],
  ["restore recovery_target_xid = '5' recovery_target_inclusive=OFF", 'restore xid=5 inclusive=off'],
  ['RESTORE XID=5 Inclusive=0', 'restore xid=5 inclusive=off'],
  ["restore recovery_target = 'immediate' recovery_target_timeline = 'Current'", 'restore immediate timeline=current'],
  ["restore backup='b1' timeline='2'", 'restore backup=b1 timeline=2'],
  ["restore-point 'p'", 'restore-point p'],
  ["remove backup = 'b1'", 'remove backup=b1'],
])('%s means %s', (typed, plain) => {
  expect(parseOperation(plain)!.op).not.toBe('invalid');
  expect(parseOperation(typed)).toEqual(parseOperation(plain));
});

test.each(["name=''", 'time=-1s', "time='2024-01-01 10:00:00'", 'inclusive=maybe', "action='shutdown'"])(
  'restore %s is refused, and the error names that option',
  (word) => expect(parseOperation(`restore ${word}`)).toEqual({ op: 'invalid', name: 'restore', word }),
);

test.each([
  ['p', "'p'", true, null],
  ["'Before the upgrade'", "'Before the upgrade'", true, null],
  ['p', "'P'", true, 'target-not-reached'],
  ['p', "'p'", false, 'target-not-reached'],
])('the point %s, restored as %s with unquoteNames=%s, has the problem %s', (point, name, unquoteNames, problem) => {
  const plan = [
    '100ms request n1 basebackup',
    `300ms request n1 restore-point ${point}`,
    '400ms request n1 switch-wal',
    `600ms request n4 restore name=${name} action=promote`,
  ];
  expect(runPlan(plan, { unquoteNames }).measurements.recoveries).toMatchObject([{ problem }]);
});
