/** @module-tag slow */
import { expect, test } from 'vitest';
import { verify } from '#checks/verify/verify.ts';
import { trackTests } from '#hosts/own/track.ts';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { KNOWN_MISTAKES } from '#testing/own-protocols/raft-mistakes.ts';
import { editSolution, POLLED_TIMER, renameAll } from '#testing/own-protocols/raft-variations.ts';
import { sample } from '#testing/vitest/sample.ts';

const tests = trackTests('raft-3', 'en');

/** The rule that the first failure among the chosen tests names, or null if they pass. */
function causeIn(source: string, isChosen: (title: string) => boolean): unknown {
  for (const { failure } of verify(nativePlugin(source), tests, { graded: true, isChosen }))
    if (failure !== null) return failure.diagnosis?.deviation?.text[0];
  return null;
}

const forbids = (rule: string | null) => (title: string) => tests[title]!.track?.forbids?.includes(rule!) === true;
const FORBIDDEN = KNOWN_MISTAKES.filter(({ cause }) => Object.keys(tests).some(forbids(cause)));

test.each(sample('renamed mistakes', FORBIDDEN, { oneIn: 4 }))(
  'other names do not change the verdict if $name',
  ({ source, cause }) => {
    expect(causeIn(renameAll(source), forbids(cause))).toBe(causeIn(source, forbids(cause)));
  },
);

test('a Raft that checks a flag when its timer fires need not restart that timer', () => {
  expect(causeIn(editSolution(POLLED_TIMER), forbids('voteWithoutRestart'))).toBeNull();
});

test('the hint survives the paper’s voteGranted, and a field whose name suggests compaction', () => {
  const source = editSolution([
    ['&& upToDate', ''],
    ['data: {},', '$& electionStart: 0,'],
  ]).replaceAll('granted', 'voteGranted');
  expect(causeIn(source, (title) => title.includes('2 writes'))).toBe('outdatedCandidate');
});
