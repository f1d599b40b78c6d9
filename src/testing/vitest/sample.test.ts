import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isInSample, sample, samplePairs } from './sample.ts';

beforeEach(() => void vi.stubEnv('LAB_CASES', undefined));
afterEach(() => void vi.unstubAllEnvs());

const NAMES = Array.from({ length: 300 }, (_, index) => `case ${index}`);
const lastDigit = (name: string) => name.at(-1)!;

test('about one in N cases runs, in the order of the list, and other lists choose other cases', () => {
  const chosen = sample('a', NAMES, { oneIn: 5 });
  expect(chosen.length / NAMES.length).toBeCloseTo(0.2, 1);
  expect(chosen).toEqual(NAMES.filter((name) => isInSample('a', name, 5)));
  expect(sample('b', NAMES, { oneIn: 5 })).not.toEqual(chosen);
});

test('the sample is the same on every machine', () => {
  expect(sample('a', NAMES, { oneIn: 100 })).toMatchInlineSnapshot(`
    [
      "case 99",
    ]
  `);
});

test('adding, removing or reordering cases does not change the rest', () => {
  const chosen = sample('a', NAMES, { oneIn: 5 });
  expect(sample('a', NAMES.toReversed(), { oneIn: 5 })).toEqual(chosen.toReversed());
  for (const left of NAMES.slice(0, 30)) {
    const without = (names: readonly string[]) => names.filter((name) => name !== left);
    expect(sample('a', without(NAMES), { oneIn: 5 })).toEqual(without(chosen));
  }
});

test('every group keeps a case, and a new case never brings in an old one', () => {
  const sampling = { oneIn: 50, groups: (name: string) => [lastDigit(name)] };
  let before: readonly string[] = [];
  for (let count = 1; count <= 60; count++) {
    const chosen = sample('a', NAMES.slice(0, count), sampling);
    expect(new Set(chosen.map(lastDigit)).size).toBe(Math.min(count, 10));
    expect([...before, NAMES[count - 1]]).toEqual(expect.arrayContaining([...chosen]));
    before = chosen;
  }
});

test('a sample is never empty, and includes the cases that always run', () => {
  const [only, ...others] = sample('a', NAMES, { oneIn: Infinity });
  expect(others).toEqual([]);
  expect(sample('a', NAMES, { oneIn: Infinity, always: (name) => name === 'case 0' })).toEqual(['case 0', only]);
});

test('a sample of pairs keeps every name of both lists', () => {
  const subjects = NAMES.slice(0, 6);
  const faults = ['crash', 'pause', 'drop', 'cut'];
  const runs = samplePairs('a', subjects, faults, Infinity);
  const chosen = subjects.map((subject) => faults.filter((fault) => runs(subject, fault)));
  expect(chosen).not.toContainEqual([]);
  expect(new Set(chosen.flat())).toEqual(new Set(faults));
  expect(chosen.flat().length).toBeLessThan(subjects.length + faults.length);
});

test.each([(id: string) => ({ id, size: 1 }), (name: string) => ({ name }), (name: string) => [name, 'a result']])(
  'objects and rows are chosen by their names alone (%#)',
  (wrap) => {
    const wrapAll = (names: readonly string[]) => names.map((name) => wrap(name));
    expect(sample('a', wrapAll(NAMES), { oneIn: 5 })).toEqual(wrapAll(sample('a', NAMES, { oneIn: 5 })));
  },
);

test('cases without names are refused', () => {
  expect(() => sample('a', [{ size: 1 }], { oneIn: 5 })).toThrow('have no names');
});

test('LAB_CASES=all runs every case, and any other value is refused', () => {
  vi.stubEnv('LAB_CASES', 'all');
  expect(sample('a', NAMES, { oneIn: 5 })).toEqual(NAMES);
  expect(NAMES.filter((name) => !isInSample('a', name, 5))).toEqual([]);
  vi.stubEnv('LAB_CASES', 'full');
  expect(() => sample('a', NAMES, { oneIn: 5 })).toThrow("must be 'all' or unset");
});
