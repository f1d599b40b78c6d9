import { describe, expect, test } from 'vitest';
import { correctionPair, planResults } from '#testing/correction-pair.ts';
import { playPlan } from '#testing/played-plan.ts';
import plugin from './index.ts';

/** The promotion waits for the archive, which is down, while the old primary takes another write. */
function readAtReplica(lines: string, ...uncorrected: string[]) {
  const plan = `100ms request c1 put x 1; 500ms crash n3; 1s request n2 promote; 1100ms request c1>n1 put x 2;
    ${lines}; 5s request c1>n2 get x`;
  return playPlan(plugin, plan, { servers: 4, uncorrected }).results.at(-1);
}

test('a replica that crashes during its promotion continues to receive the log', () => {
  const crash = '2s crash n2; 2100ms restart n2,n3';
  expect(readAtReplica(crash)).toBe('2');
  expect(readAtReplica(crash, 'promotion-keeps-stream')).toBe('1');
});

test('a promotion that completes takes nothing more from the old primary', () => {
  expect(readAtReplica('2s restart n3')).toBe('1');
});

describe('a timeline that continues a segment which the backup had closed', () => {
  const FORK = `100ms request c1 put a 1; 300ms request n1 basebackup; 600ms crash n1; 700ms request n2 promote;
    1s request c1>n2 put b 2; 1100ms request c1>n2 put c 3; 2s crash n2`;
  const parts = { servers: 4, settings: { archive_timeout: 500, recovery_target_action: 'promote' } };

  test('is replayed', () => {
    const plan = `${FORK}; 2100ms request n4 restore latest; 3s request c1>n4 get c`;
    const { fixed, old } = correctionPair(plugin, 'replay-from-fork-segment', plan, parts);
    expect([fixed.results.at(-1), fixed.violated]).toEqual(['3', []]);
    expect([old.results.at(-1), old.violated]).toEqual([null, ['AcknowledgedWritesSurvive']]);
  });

  test('can be restored to a target in that segment, and again from the resulting timeline', () => {
    const plan = `${FORK}; 2100ms request n4 restore xid=2; 3s request c1>n4 put d 4; 4s request n4 restore latest;
      5s request c1>n4 get b; 5s request c1>n4 get c; 5s request c1>n4 get d`;
    const { results, violated } = planResults(plugin, plan, parts);
    expect([results.slice(-3), violated]).toEqual([['2', null, '4'], []]);
  });
});
