import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';

const FAILED_IMPORT = 'Failed to fetch dynamically imported module';

test('a download that fails in the background does not replace the report of one that the user asked for', async () => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  const title = () => lab.store.getState().problem?.title;
  lab.showProblem({ kind: 'link', title: 'This protocol could not be opened', detail: FAILED_IMPORT });
  lab.screen.fail(new TypeError(FAILED_IMPORT));
  expect(title()).toBe('This protocol could not be opened');

  lab.showProblem(null);
  lab.screen.fail(new TypeError(FAILED_IMPORT));
  expect(title()).toBe('Part of the page could not be loaded');
});
