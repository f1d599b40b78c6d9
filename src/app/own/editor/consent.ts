/** Shows code that came from elsewhere, and loads it only after the user has agreed and a worker has tried it. */
import type { Lab } from '#app/lab.ts';
import { Declined } from '#app/plugins/plugins.ts';
import type { CodeAnswer, Dialog } from '#app/state.ts';
import { tryInWorker } from '#hosts/own/verifier.ts';
import { CodeError, ownCode } from '#model/own-name.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import type { Trace } from '#model/trace.ts';
import { editorOf } from './editor.ts';
import { loadTrusted, trustIn } from './trust.ts';

/** Rejects if the user declines, or with a CodeError if the code does not load or gets stuck. */
export async function loadWithConsent(lab: Lab, source: string): Promise<OwnPlugin> {
  const trust = await trustIn(lab, source);
  if (trust !== 'trusted') {
    const answer = await ask(lab, source, trust === 'interrupted');
    if (answer === 'edit') showInEditor(lab, source, null);
    if (answer !== 'run') throw new Declined();
    await tryOrShow(lab, { source });
  }
  return loadTrusted(lab, source);
}

/** Plays a shared run in a worker, because its plan may reach code that no other run did. Rejects with a CodeError. */
export async function trySharedRun(lab: Lab, trace: Trace): Promise<void> {
  await tryOrShow(lab, { source: ownCode(trace.scenario.protocol)!, trace });
}

async function tryOrShow(lab: Lab, trial: { readonly source: string; readonly trace?: Trace }): Promise<void> {
  try {
    await tryInWorker(trial);
  } catch (error) {
    // Some frames allow no workers. The sandbox's own limits still apply there.
    if (!(error instanceof CodeError)) return;
    showInEditor(lab, trial.source, error);
    throw error;
  }
}

function showInEditor(lab: Lab, source: string, error: CodeError | null): void {
  const editor = editorOf(lab);
  editor.showSource(source);
  if (error !== null) editor.fail(source, error);
  editor.reveal('code');
  lab.closePage();
}

/** Closing the dialog in any way, or opening another in its place, cancels. */
function ask(lab: Lab, source: string, wasInterrupted: boolean): Promise<CodeAnswer> {
  return new Promise((resolve) => {
    const answer = (given: CodeAnswer): void => {
      resolve(given);
      lab.openDialog(null);
    };
    const question: Dialog = { type: 'code', source, wasInterrupted, answer };
    lab.openDialog(question);
    const stop = lab.screen.store.subscribe(({ dialog }) => {
      if (dialog === question) return;
      stop();
      resolve('cancel');
    });
  });
}
