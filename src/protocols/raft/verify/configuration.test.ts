import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';

test('OneConfiguration catches a server that keeps a configuration whose entry was truncated', () => {
  const plan =
    '0s fire n1 election; 300ms request c1>n1 put x 0; 500ms cut n1-n2,n1-n3; 510ms request c1>n1 remove n3; 540ms crash c1; 1500ms heal';
  const faulty = PLANTED_BUGS['keeps-configuration']!.plant(raft);
  expect(planOutcome(raft, plan, { servers: 3 }).properties['OneConfiguration']).toBe('holds');
  expect(planOutcome(faulty, plan, { servers: 3 }).propertyDetails['OneConfiguration']?.failure).toBe(
    'n1 uses configuration n1,n2, but the latest one in its log is n1,n2,n3.',
  );
});
