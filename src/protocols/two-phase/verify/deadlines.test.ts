import { expect, test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';
import type { Message, State } from '#protocols/two-phase/node/state.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';

const PARTS = { network: { latency: '10ms' }, settings: { paxosCommit: true } };
const WRITE = '100ms request c1 put x 1; put y 2';

/** Its takeovers fail in phase 2, so each of them doubles the timeout. */
const neverConcludes = withBug<State, Message>(twoPhase, (step, before, input) =>
  input.type === 'message' && input.message.type === 'PHASE_2B' ? [before, []] : step,
);

test('takeovers that fail without a fault do not extend their own deadline', () => {
  expect(planResults(neverConcludes, `${WRITE}; 12s heal`, PARTS).violated).toContain('AC5');
});

test('a slow network extends the deadline of the takeovers that it has delayed', { tags: 'slow' }, () => {
  const plan = `${WRITE}; 145ms latency 2s; 20s latency 10ms; 34s heal`;
  expect(planResults(neverConcludes, plan, PARTS).violated).toEqual([]);
});
