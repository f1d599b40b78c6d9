/**
 * Each invariant of the walk catches a fault, in a walk that passes without it.
 * @module-tag slow
 */
import { afterEach, expect, test, vi } from 'vitest';
import { Lab } from '#app/lab.ts';
import * as changes from '#app/play/compare/change-run.ts';
import * as sizes from '#app/play/compare/resize-run.ts';
import { drafts } from '#app/play/remarks/drafts.ts';
import * as unsaved from '#app/screen/unsaved.ts';
import * as codec from '#app/share/codec.ts';
import { STORAGE_LIMITS } from '#app/site/address/stored-work.ts';
import * as storedRuns from '#app/work/stored-run.ts';
import { parseWalk, takeWalk } from './walk.ts';

const { changeSteps } = changes;
const { resizeRun } = sizes;
const { encodeLink } = codec;
const { storeRun } = storedRuns;

afterEach(() => void vi.restoreAllMocks());

const FAULTS: readonly (readonly [invariant: string, fault: string, walk: string, plant: () => unknown])[] = [
  [
    'Reload',
    'the tab stores no marks',
    'raft/new-leader next crash reload',
    () => vi.spyOn(STORAGE_LIMITS, 'workspace', 'get').mockReturnValue(0 as never),
  ],
  [
    'Sizes',
    'a resized run becomes the original',
    'raft/new-leader end crash:1 isolate:1 crash:2 sizes:24',
    () =>
      vi.spyOn(sizes, 'resizeRun').mockImplementation(async (lab, size) => {
        await resizeRun(lab, size);
        const { plugin, cursor } = lab.store.getState();
        await lab.openShared(plugin, { trace: lab.trace(), position: cursor, checksum: null }, null, true);
      }),
  ],
  [
    'Undo',
    'Redo does nothing',
    'raft/new-leader next crash remark undoRedo:2',
    () => vi.spyOn(Lab.prototype, 'redo').mockReturnValue(),
  ],
  [
    'Recording',
    'a recording lacks its last action',
    'raft/new-leader next crash',
    () =>
      vi.spyOn(storedRuns, 'storeRun').mockImplementation((state) => {
        const branches = state.branches.map((branch) => ({ ...branch, script: branch.script.slice(0, -1) }));
        return storeRun({ ...state, branches });
      }),
  ],
  [
    'Steps',
    'a rebuilt run makes the clicks a millisecond later',
    'raft/new-leader next crash rebuild',
    () =>
      vi.spyOn(changes, 'changeSteps').mockImplementation((lab, steps) =>
        changeSteps(
          lab,
          steps.map((step) => (step.source === 'user' ? { ...step, at: step.at + 1 } : step)),
        ),
      ),
  ],
  [
    'Link',
    'a link has the recording, but not the steps',
    'raft/new-leader editStep:3 link',
    () =>
      vi.spyOn(codec, 'encodeLink').mockImplementation((plugin, { steps: _, ...shared }) => encodeLink(plugin, shared)),
  ],
  [
    'Moving',
    'seeking clears Redo',
    'raft/new-leader next crash undo seek',
    () =>
      vi.spyOn(Lab.prototype, 'seek').mockImplementation(function (this: Lab) {
        const { work } = this.screen;
        work.switchTo({ ...work.record, future: [] });
      }),
  ],
  [
    'Tabs',
    'a tab saves its draft without reading it first',
    'raft/new-leader remark duplicate title otherTab title',
    () => vi.spyOn(drafts, 'get').mockReturnValue(null),
  ],
  [
    'Storage',
    'the page never asks before it closes',
    'raft/new-leader next fillStorage:1 crash seek:30 crash:1 reload',
    () => vi.spyOn(unsaved, 'warnBeforeLeaving').mockReturnValue(),
  ],
];

test.each(FAULTS)('the check “%s” fails if %s', async (invariant, _, text, plant) => {
  expect(await takeWalk(parseWalk(text))).toBeNull();
  plant();
  expect((await takeWalk(parseWalk(text)))?.error.cause).toBe(invariant);
});
