/** A run before anything has happened: it stands at the beginning, and its nodes live in place. */
import type { Exhibit } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { firstBranch, lawBrokenBy } from './branch.ts';
import type { RunState } from '#app/state.ts';

export function beginning(exhibit: Exhibit, scenario: Scenario, lesson: string | null): RunState {
  const branch = firstBranch(exhibit, scenario);
  return {
    exhibit: branch.exhibit,
    lesson,
    about: '',
    law: lawBrokenBy(exhibit, lesson),
    branches: [branch],
    branch,
    branchId: branch.id,
    length: 1,
    cursor: 0,
    time: 0,
    rest: 'paused',
    judgements: 0,
    selection: null,
    undoable: 0,
    redoable: 0,
    host: { kind: 'in-place', reason: null, living: [] },
    progress: null,
  };
}
