import { beforeEach, expect, test } from 'vitest';
import { EXERCISE_PLAN } from './examples.ts';
import { openPlan, placement } from './placement-store.ts';
import { addTypedServers, enterExercise } from './typed-exercise.ts';

const TEXTS = { size: '1000000', servers: 'A=0', keys: '5' };
/** The parser would complain about its first entry. */
const OVERSIZED = `=?, ${Array.from({ length: 60_000 }, (_, at) => at).join(', ')}`;

beforeEach(() => openPlan(EXERCISE_PLAN));

test.each(['servers', 'keys'])('an oversized list of %s is refused before it is parsed, and is kept', (field) => {
  const texts = { ...TEXTS, [field]: OVERSIZED };
  expect(enterExercise(texts)?.id).toBe('list-too-long');
  expect(placement.getState()).toMatchObject({ plan: EXERCISE_PLAN, draft: { texts, problem: { field } } });
});

test('an oversized list of joining servers is refused before it is parsed', () => {
  expect(addTypedServers(OVERSIZED)?.id).toBe('list-too-long');
});

test('500 positions with the longest names are accepted', () => {
  const list = Array.from({ length: 500 }, (_, at) => `| ${String(at).padStart(60, 'x')} | ${at} |`).join('\n');
  expect(enterExercise({ ...TEXTS, servers: list, keys: list })).toBeNull();
});
