/** The command that starts a remark at the moment on screen. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { relatedRun, runOnScreen } from '#app/play/handout.ts';
import { addRun, startWriting } from '#app/play/remarks/author.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';

/** True until the field, which may still be loading, has taken the focus. */
export const fieldWantsFocus = createStore<boolean>(() => false);

/** Returns whether the field will take the focus. */
export function addRemark(lab: Lab): boolean {
  if (!controllerOf(lab).can.remark) {
    lab.showProblem((language) => ({ kind: 'choice', ...remarkStrings[language].unavailable }));
    return false;
  }
  startWriting(lab);
  if (relatedRun(lab) === null) addRun(lab);
  fieldWantsFocus.setState(runOnScreen(lab) !== null, true);
  return fieldWantsFocus.getState();
}
