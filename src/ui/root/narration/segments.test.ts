import { expect, test } from 'vitest';
import { foldBetweenFaults, type PlacedSegment } from './segments.ts';

/** One segment per character: `!` is a fault, and `.` any other round. Each ends at the event of its number. */
const segmentsIn = (rounds: string): readonly PlacedSegment[] =>
  rounds.split('').map((name, index) => ({ name, kind: name === '!' ? 'fault' : 'protocol', to: index + 1 }));

const fold = (rounds: string, seq = rounds.length): readonly PlacedSegment[] =>
  foldBetweenFaults(segmentsIn(rounds), seq, 9, (count) => `(${count})`);

const namesOf = (segments: readonly PlacedSegment[]): string => segments.map(({ name }) => name).join('');

test('nothing is folded while the first fault is in view', () => {
  for (const rounds of ['.'.repeat(40), '............!.........']) expect(namesOf(fold(rounds))).toBe(rounds);
});

test('the rounds between faults fold, and each fold leads to its first round', () => {
  const segments = fold(`.....!${'.'.repeat(50)}!.!${'.'.repeat(100)}`);
  expect(namesOf(segments)).toBe('(5)!(50)!.!(97)...');
  expect(segments.flatMap(({ to, folded }) => (folded === undefined ? [] : [to]))).toEqual([1, 7, 60]);
});

test('the rounds around the current one stay open', () => {
  expect(namesOf(fold(`!${'.'.repeat(40)}!`, 21))).toBe('!(17).....(18)!');
});
