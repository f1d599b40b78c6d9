import { expect, test } from 'vitest';
import type { Field } from '#model/panels/panels.ts';
import { markChanges } from './changed.ts';

const field = (name: string, value: string, on: Field['on'] = 'memory'): Field => ({ name, value, on });

test('a changed field has its previous value', () => {
  const fields = markChanges(
    [field('role', 'leader'), field('term', '2')],
    [field('role', 'candidate'), field('term', '2')],
  );
  expect(fields.map(({ was }) => was)).toEqual(['candidate', null]);
});
test('a new field has an empty previous value', () => {
  expect(markChanges([field('votes', '1')], [])[0]?.was).toBe('');
});
test('fields with the same name on disk and in memory are separate', () => {
  const fields = markChanges(
    [field('term', '3'), field('term', '2', 'disk')],
    [field('term', '2'), field('term', '2', 'disk')],
  );
  expect(fields.map(({ was }) => was)).toEqual(['2', null]);
});
test('nothing is marked if there is no previous state', () => {
  expect(markChanges([field('term', '3')], null)[0]?.was).toBeNull();
});
