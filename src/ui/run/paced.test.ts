import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { Branch } from '#app/run/branch.ts';
import type { Status } from '#app/state.ts';
import { catchUp, PACE_MS, pacedStoreOf } from './paced.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A playing run at event 3, of which the paced store has shown event 1. */
function lagging() {
  const source = createStore(() => ({
    branch: {} as Branch,
    cursor: 0,
    checkRevision: 0,
    status: 'playing' as Status,
  }));
  const paced = pacedStoreOf(source);
  for (const cursor of [1, 2, 3]) source.setState({ cursor });
  return { source, cursor: () => paced.getState().cursor };
}

test('the first event is shown at once, and the latest one after the interval', () => {
  const { cursor } = lagging();
  expect(cursor()).toBe(1);
  vi.advanceTimersByTime(PACE_MS);
  expect(cursor()).toBe(3);
});

test.each([
  ['a pause', { status: 'paused' as Status }, 3],
  ['another branch', { branch: {} as Branch }, 3],
  ['a step back', { cursor: 0 }, 0],
])('%s is shown at once', (_, change, expected) => {
  const { source, cursor } = lagging();
  source.setState(change);
  expect(cursor()).toBe(expected);
});

test('catching up shows the latest event at once', () => {
  const { source, cursor } = lagging();
  catchUp(source);
  expect(cursor()).toBe(3);
});
