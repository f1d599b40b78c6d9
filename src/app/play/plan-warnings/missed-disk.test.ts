import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { findPlanWarnings } from './plan-warnings.ts';

function warningsFor(latency: string): readonly string[] {
  const plan = [
    '0ms fire n1 election',
    `300ms slow disk leader ${latency}`,
    '310ms write x = 1',
    '1s slow disk leader off',
  ];
  const { scenario } = assemble(raft, { servers: 3, plan });
  return findPlanWarnings(raft.protocol, scenario).map(({ en }) => en);
}

test('`slow disk leader off` gets a warning only if the slow leader has been replaced', () => {
  expect(warningsFor('10ms')).toEqual([]);
  expect(warningsFor('stuck')).toEqual([
    '“1s slow disk leader off” does not restore the disk of n1, because the role means the server that has it at that time. Write “1000ms slow disk n1 off”.',
  ]);
});
