import { expect, test } from 'vitest';
import { labelSegments } from './strip-labels.ts';

const NAMES = ['(a) Leader elected', '(a) Outcome unknown', '(b) Crash', '(b) Prepare (1a)'];

test('a chapter is labelled once', () => {
  expect(labelSegments(NAMES, 0, 100).map(({ chapter }) => chapter)).toEqual(['(a)', '', '(b)', '']);
});

test('a narrow strip leaves out the names that are furthest from the current round', () => {
  const namesIn = (ems: number): readonly string[] => labelSegments(NAMES, 3, ems).map(({ name }) => name);
  expect(namesIn(100)).toEqual(['Leader elected', 'Outcome unknown', 'Crash', 'Prepare (1a)']);
  expect(namesIn(20)).toEqual(['', '', 'Crash', 'Prepare (1a)']);
});
