/** The line under the logs must not present one leader's commit index as a fact about the cluster. */
import { expect, test } from 'vitest';
import type { LogPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

function linesOf(plan: string): readonly string[] {
  const { moments, checkStates } = playedBranch(raft, 'first-election', {
    plan: parsePlan(plan),
    until: 1_900,
  });
  return moments.flatMap((moment, seq) => {
    const [logs] = raft.views.en.panels(moment, checkStates[seq]!.observed);
    return (logs as LogPanel).quorum?.text ?? [];
  });
}

test('a deposed leader that knows of no commit does not hide the commit of its crashed successor', () => {
  const lines = linesOf('512ms partition n3 | n1,n2\n1800ms crash n2');
  const firstCommit = lines.indexOf('committed up to entry 1');
  expect(firstCommit).toBeGreaterThan(0);
  expect(lines.slice(firstCommit)).not.toContain('no entry is committed yet');
  expect(lines.at(-1)).toBe('committed up to entry 1, but n3 knows of no committed entry');
});
