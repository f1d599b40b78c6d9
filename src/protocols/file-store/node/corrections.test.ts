import { describe, expect, test } from 'vitest';
import plugin from '#protocols/file-store/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

test('late acknowledgements of lost copies do not complete another upload', { tags: 'slow' }, () => {
  const faults = ['s1', 's2', 's3'].map(
    (id) =>
      `100ms slow ${id}>c1 2s; 300ms slow ${id}>c1 off; 1s request ${id} destroy; 1010ms restart ${id}; 1500ms cut c1>${id}`,
  );
  const plan = `1ms fire m1 election; 100ms request c1 upload a sample 1; ${faults.join(';')};
    2s request c1 upload b sample 1; 2500ms heal; 3s request c1 read b`;
  const parts = { settings: { redundancy: 'copies', serversPerRack: 1 }, network: { latency: '10ms' } };
  const outcomes = (...uncorrected: string[]): unknown[] => {
    const { operations } = planOutcome(plugin, plan, { ...parts, uncorrected }).record.report();
    return operations.map(({ outcome }) => outcome);
  };
  expect(outcomes()).toEqual(['ok', 'ok', 'ok']);
  expect(outcomes('acks-name-upload')).toEqual(['ok', 'ok', 'fail']);
});

const CORRECTION = 'copies-keep-their-identity';

test.for(['from backup', 'empty'])(
  'a new file has its own contents after the metadata restarts %s',
  { tags: 'slow' },
  (disk) => {
    const plan = `500ms backup m1,m2,m3; 600ms request c1 upload a text secret; 1500ms crash m1,m2,m3;
    1500ms restart m1,m2,m3 ${disk}; 2s request c1 upload b text public; 3s request c1 read b`;
    const { fixed, old } = correctionPair(plugin, CORRECTION, plan);
    expect([fixed.results.at(-1), fixed.violated]).toEqual(['public', []]);
    expect(old.results.at(-1)).toBe('secret');
    expect(old.violated).toContain('ReadsReturnWrittenBytes');
  },
);

describe('if the clock is behind too, so that the leader repeats its numbers,', { tags: 'slow' }, () => {
  function lastResults(before: string, after: string) {
    const plan = `1ms clock m1 jump -10s; 1ms fire m1 election; ${before}; 1s crash m1; 1s restart m1 empty;
      1001ms fire m1 election; 1100ms request c2 upload b text public; ${after}`;
    const { fixed, old } = correctionPair(plugin, CORRECTION, plan, { clients: 2, settings: { metadataServers: 1 } });
    return [fixed.results.at(-1), old.results.at(-1)];
  }
  const UPLOAD = '100ms request c1 upload a text secret';

  test('an upload replaces the forgotten copies', () => {
    expect(lastResults(UPLOAD, '2s request c2 read b')).toEqual(['public', 'secret']);
  });

  test('a client rejects the copies of another chunk that a delayed write has left', () => {
    const holds = Array.from({ length: 12 }, (_, at) => `50ms hold c1>s${at + 1}`).join('; ');
    expect(lastResults(`${holds}; ${UPLOAD}; 300ms pause c1`, '1500ms heal; 2s request c2 read b')[0]).toBe('fail');
  });
});
