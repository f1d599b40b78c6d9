import { expect, test } from 'vitest';
import { playPlan } from '#testing/runs/played-plan.ts';
import plugin from './index.ts';

test.each([
  ['a restart', 'n1', '1s crash n1; 1100ms restart n1'],
  ['a promotion', 'n2', '1s crash n1; 1100ms request n2 promote'],
  ['a restore', 'n4', '500ms request n1 basebackup; 1s crash n1; 1100ms request n4 restore'],
])('a duplicate of a write is not executed again after %s', (_event, server, lines) => {
  const plan = `100ms request c1>${server} append x a; 101ms duplicate c1>${server}#1; 101ms delay c1>${server}#1 3s;
    ${lines}; 4s request c1>${server} get x`;
  const read = (...uncorrected: string[]) => playPlan(plugin, plan, { servers: 4, uncorrected }).results.at(-1);
  expect(read()).toBe('a');
  expect(read('logged-writes-run-once')).toBe('aa');
});
