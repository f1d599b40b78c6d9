/** Reads and writes remarks in a lab without a page. */
import type { Lab } from '#app/lab.ts';
import { handoutOf, type Handout, type Remark } from '#app/play/handout.ts';
import { startWriting, writeHere } from '#app/play/remarks/author.ts';
import { placingOf } from '#app/play/remarks/placing.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { assert } from '#base/assert.ts';
import { plugins } from '#protocols/index.ts';
import { readView } from '#testing/walk/view.ts';
import { openLab } from '#testing/walk/walker.ts';

const MAX_PRESSES = 80;

// Loading the narration takes seconds on a busy machine. Here it does not count toward the time limit of the first test.
await stepTo(await openForm({ protocol: 'raft', remarks: ['end: Loaded.'] }), 'Conclusion');

/** Opens a file with these fields in a new lab. */
export async function openForm(form: object): Promise<Lab> {
  const lab = await openLab('');
  await openFileText(lab, plugins, JSON.stringify({ consensusLab: NEWEST_FORMAT, ...form }), 'test.lab.json');
  const { problem, dialog } = lab.store.getState();
  if (problem !== null) throw new Error(problem.detail);
  assert(dialog === null, 'the plan has a mistake');
  return lab;
}

/** Presses Next round until a round has this name, or else up to the conclusion. */
export async function stepTo(lab: Lab, name: string): Promise<void> {
  const controller = controllerOf(lab);
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    await controller.next();
    const { kind, round } = await readView(lab);
    if (name === 'Conclusion' ? kind === 'conclusion' : round?.name === name) return;
  }
  assert(false, `the run does not reach “${name}”`);
}

/** Writes each text at the next round of the given name. */
export async function writeRemarks(
  lab: Lab,
  remarks: readonly (readonly [name: string, text: string])[],
): Promise<void> {
  startWriting(lab);
  for (const [name, text] of remarks) {
    if (name !== 'Start') await stepTo(lab, name);
    writeHere(lab, text);
  }
}

/** The handout, once its remarks have followed the latest change. */
export async function settledHandout(lab: Lab): Promise<Handout> {
  await readView(lab);
  await placingOf(lab).done;
  return handoutOf(lab).getState()!;
}

export async function remarksOf(lab: Lab, index = 0): Promise<readonly Remark[]> {
  return (await settledHandout(lab)).runs[index]!.remarks;
}
