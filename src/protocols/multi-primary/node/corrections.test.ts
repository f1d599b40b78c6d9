import { expect, test } from 'vitest';
import plugin from '#protocols/multi-primary/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const CASES = [
  { first: 'put x 1', second: 'put x 2', value: '2' },
  { first: 'increment x', second: 'increment x', value: 2 },
  { first: 'add x a', second: 'add x b', value: ['a', 'b'] },
].flatMap((updates) => ['empty', 'from backup'].map((disk) => ({ ...updates, disk })));

sweep(CASES)('$second reaches every server after its own has restarted $disk', ({ first, second, value, disk }) => {
  const plan = `10ms backup n1; 100ms request c1>n1 ${first}; 300ms crash n1; 300ms restart n1 ${disk};
    300ms request c1>n1 ${second}; 2s request c1>n1 get x; 2s request c1>n2 get x`;
  const read = (...uncorrected: string[]): unknown[] => {
    const { operations } = planOutcome(plugin, plan, { uncorrected }).record.report();
    return operations.slice(2).map(({ result }) => result);
  };
  expect(read()).toEqual([value, value]);
  expect(read('count-under-new-name')[1]).not.toEqual(value);
});

test('an empty disk does not excuse copies that never converge', { tags: 'slow' }, () => {
  const plan = `100ms request c1>n1 add x a; 300ms crash n1; 300ms restart n1 empty; 300ms request c1>n1 add x b;
    9s request c1 get x`;
  expect(planOutcome(plugin, plan).properties).toMatchObject({ Convergence: 'holds', StrongConvergence: 'holds' });
  const { properties } = planOutcome(plugin, plan, { uncorrected: ['count-under-new-name'] });
  expect(properties).toMatchObject({ Convergence: 'violated', StrongConvergence: 'violated' });
});
