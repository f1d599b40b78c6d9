/** The lab's side of the comparisons that the recorder cannot make. */
import { describe, expect, test } from 'vitest';
import { playRun } from '#library/run.ts';
import type { RunOptions } from '#library/types.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { withSettings } from '#tools/real-clusters/prepare.ts';
import { CASSANDRA_DIFFERENCES } from './cassandra.ts';
import { duringTransfer, POSTGRESQL_DIFFERENCES } from './postgresql.ts';

function play(plugin: ProtocolPlugin, options: RunOptions, settings: RunOptions['settings'] = {}) {
  const result = playRun(plugin, withSettings(options, settings));
  expect(result.withoutEffect).toEqual([]);
  return { ...result, last: result.operations.at(-1)! };
}

describe('as measured on PostgreSQL 15.18', { tags: 'slow' }, () => {
  const { partialCommit, read, write } = POSTGRESQL_DIFFERENCES;

  test('a participant that missed the commit stays prepared, but only without cooperative termination', () => {
    expect(play(twoPhase, partialCommit.run, partialCommit.remedy).servers).toMatchObject({
      n2: { store: { x: '0' } },
      n3: { inDoubt: ['c1.3'] },
    });
    expect(play(twoPhase, partialCommit.run).servers['n3']).toMatchObject({ inDoubt: [], store: { y: '2' } });
  });

  test('a write to a prepared row still waits after 20 s, but only with long timeouts', () => {
    expect(play(twoPhase, { ...write.run, until: 22_000 }, write.remedy).last.outcome).toBeNull();
    expect(play(twoPhase, write.run).last.outcome).toBe('fail');
  });

  test('a read of a prepared row waits like FOR SHARE, and unlike a plain SELECT', () => {
    expect(play(twoPhase, { ...read.run, until: 22_000 }, write.remedy).last.outcome).toBeNull();
    expect(play(twoPhase, read.run).last.outcome).toBe('fail');
  });

  test('a prepared transaction keeps its lock across a restart', () => {
    const { servers, last } = play(
      twoPhase,
      duringTransfer('1045ms crash n1; 3s crash n2; 3100ms restart n2; 4s request c2>n4 put x 9'),
    );
    expect(servers['n2']).toMatchObject({ inDoubt: ['c1.3'], locks: { x: { held: [{ tid: 'c1.3' }] } } });
    expect(last.outcome).toBe('fail');
  });

  test('a commit that arrives twice is applied once', () => {
    const { servers, messages } = play(twoPhase, duringTransfer('1055ms cut n2>n1; 1100ms heal'));
    expect(messages.lost).toBe(1);
    expect(servers['n1']!['log']).toContainEqual({ kind: 'end', tid: 'c1.3' });
    expect(servers).toMatchObject({ n2: { store: { x: '0' } }, n3: { store: { y: '2' } } });
  });
});

describe('unlike Cassandra, the ring', { tags: 'slow' }, () => {
  const { unavailable, removal, powerFailure } = CASSANDRA_DIFFERENCES;

  test('stores a write although it suspects too many replicas', () => {
    expect(play(ring, unavailable.run).operations.slice(1)).toMatchObject([{ outcome: 'unknown' }, { result: '1' }]);
  });

  test('restores a removed server’s copies only through anti-entropy', () => {
    expect(play(ring, removal.run).servers['n1']!['store']).toEqual({});
    expect(play(ring, { ...removal.run, settings: { sloppy: false } }).servers['n1']!['store']).toEqual({ x: '1' });
  });

  test('keeps an acknowledged write through a power failure', () => {
    expect(play(ring, powerFailure.run).operations).toMatchObject([{ outcome: 'ok' }, { result: '1' }]);
    expect(play(ring, { ...powerFailure.run, off: ['persist-before-ack'] }).last).toMatchObject({
      outcome: 'ok',
      result: null,
    });
  });
});
