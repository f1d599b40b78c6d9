import { describe, expect, test } from 'vitest';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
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

const BACKUP = '100ms request c1 put x 1; 300ms request n1 basebackup';

test.each([
  ['paused', '1s request n1 restore immediate wal=keep'],
  ['failed', '1s request n1 restore xid=9 wal=keep'],
  ['crashed', '1s request n1 restore wal=keep; 1050ms crash n1; 1100ms restart n1'],
])('a second restore with wal=keep has the unarchived log after the first has %s', (_, first) => {
  const plan = `${BACKUP}; 600ms request c1 put x 2; ${first}; 2s request n1 restore wal=keep; 3s request c1 get x`;
  const { fixed, old } = correctionPair(plugin, 'kept-wal-stays', plan, { servers: 4 });
  expect(fixed).toMatchObject({ results: [null, null, '2'], violated: [] });
  expect(old.results.at(-1)).toBe('1');
});

/** A client that tries every server would find the primary even without a correct redirect. */
const ONLY_REDIRECTS = { servers: 4, settings: { rotateServers: false } };

test('a client finds the new primary through a server that has missed the promotion', () => {
  const writes = [3, 4, 5, 6].map((second) => `${second}s request c1 put x ${second}`).join('; ');
  const plan = `${BACKUP}; 1s crash n1,n2; 1s request n4 restore; 2s restart n2; ${writes}`;
  const { fixed, old } = correctionPair(plugin, 'ask-for-primary', plan, ONLY_REDIRECTS);
  expect([fixed.results.at(-1), old.results.at(-1)]).toEqual([null, 'unknown']);
});

test('a former primary that is paused in a restore sends clients to a primary whose promotion it missed', () => {
  const plan = `${BACKUP}; 1s crash n1; 1s request n2 promote; 2s restart n1; 2s request n1 restore immediate;
    3s request c1 put x 2; 9s request c1>n2 get x`;
  const { fixed, old } = correctionPair(plugin, 'ask-for-primary', plan, ONLY_REDIRECTS);
  expect([fixed.results.at(-1), old.results.at(-1)]).toEqual(['2', '1']);
});

test('a promoted server that restarts and begins a restore does not send clients to the first primary', () => {
  const plan = `${BACKUP}; 1s request n2 promote; 2s crash n2; 2s restart n2; 2s crash n1; 2s request c1 get x;
    5s restart n1; 5s request n2 restore immediate; 6s request c1 put x 2; 6200ms request n2 promote; 8s request c1>n2 get x`;
  const { fixed, old } = correctionPair(plugin, 'ask-for-primary', plan, { servers: 4 });
  expect([fixed.results.at(-1), old.results.at(-1)]).toEqual(['2', '1']);
});

test.each([
  ['timeline', 'n2', 'promote', 'request n2 promote', 'switch-wal', 'latest'],
  ['snapshot', 'n1', 'snapshot', 'heal', 'snapshot', 'snapshot'],
])('a late %s from before a crash does not become the latest', (_, node, abandoned, resume, save, target) => {
  const plan = `${BACKUP}; 1s slow ${node}>n3 3s; 1s request ${node} ${abandoned}; 1100ms crash ${node};
    1100ms slow ${node}>n3 off; 1200ms restart ${node}; 1300ms ${resume}; 2s request c1>${node} put x 2;
    2100ms request ${node} ${save}; 5s request n4 restore ${target}; 6s request c1>n4 get x`;
  const { fixed, old } = correctionPair(plugin, 'abandoned-jobs-ignored', plan, { servers: 4 });
  expect([fixed.results.at(-1), fixed.violated, old.results.at(-1)]).toEqual(['2', [], '1']);
});

test('a primary that loses its disk does not serve an empty database, although its clock was set back', () => {
  const plan =
    '1s request c1 put x 1; 2s clock n1 jump -5s; 2s crash n1; 2s restart n1 empty; 3s request c1 get x; 4s heal';
  const { fixed, old } = correctionPair(plugin, 'empty-disk-makes-spare', plan);
  expect([fixed.results.at(-1), old.results.at(-1)]).toEqual(['1', null]);
});
