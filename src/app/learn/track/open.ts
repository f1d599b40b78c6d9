/** Opens the track's file in the editor, and gives the editor the tests of a step. */
import { progressOf } from '#app/learn/course/progress.ts';
import { editorOf } from '#app/own/editor/editor.ts';
import { openDocument } from '#app/own/editor/open.ts';
import { runCode } from '#app/own/editor/run-code.ts';
import { savedFiles } from '#app/own/editor/saved-files.ts';
import { isTrackFile, TRACK_DOCUMENT } from '#app/own/editor/track-file.ts';
import type { Lab } from '#app/lab.ts';
import { STARTING_CODE, trackTests } from '#hosts/own/track.ts';
import type { TrackStep } from '#model/track.ts';
import { numberOf } from './track.ts';

/** The user's file: the one that this tab had open last, or else the one that was saved last. */
function fileOf(lab: Lab): { readonly id: string; readonly fileName: string } {
  const files = [editorOf(lab).lastFile ?? [], savedFiles()].flat();
  return files.find(isTrackFile) ?? { id: TRACK_DOCUMENT, fileName: 'raft.ts' };
}

/** Opens the user's code, or the starter code if there is none yet. A solution is never opened without being asked for. */
export function openStep(lab: Lab, step: TrackStep): Promise<boolean> {
  progressOf(lab).openedStep(step);
  return openDocument(lab, { ...fileOf(lab), initial: STARTING_CODE['raft-1'], tab: 'task' });
}

/** Replaces the user's code with the solution of the previous step, or with the starter code in the first step. */
export function takeStartingCode(lab: Lab, step: TrackStep): Promise<boolean> {
  return openDocument(lab, { ...fileOf(lab), initial: STARTING_CODE[step], replace: true, tab: 'task' });
}

export function assignTests(lab: Lab, step: TrackStep, title: string): void {
  editorOf(lab).setSuite({
    appliesTo: isTrackFile,
    title,
    tests: trackTests(step, lab.store.getState().language),
    onDone(results) {
      if (results.every(({ failure }) => failure === null)) progressOf(lab).passedStep(step);
    },
  });
}

/** The line of the step's first TODO comment, or the first line if there is none left. */
export function firstTodo(lab: Lab, step: TrackStep): number {
  const lines = editorOf(lab).document.text.split('\n');
  return Math.max(1, lines.findIndex((line) => line.includes(`TODO step ${numberOf(step)}`)) + 1);
}

/** Find violations checks the code in the picture, which may be older than the code in the editor. */
export async function findViolations(lab: Lab): Promise<void> {
  if (await runCode(editorOf(lab))) lab.openDialog({ type: 'search' });
}
