/**
 * What the user has typed in a dialog. It survives Escape, the close button, a click outside and a reload, and is
 * discarded only when the dialog is submitted or cancelled.
 */
import { useState } from 'react';
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { isOwnName } from '#model/own-name.ts';
import { useLab } from '#ui/shared/use-lab.ts';

type Draft = { readonly [field: string]: unknown };

/** Every other dialog takes its defaults from the scenario, and so has one draft per scenario. */
const SAME_IN_ALL_SCENARIOS: ReadonlySet<string | undefined> = new Set(['exercise', 'palette']);

/** A changed setting, rule or size keeps the draft, and so does a change to the user's own code. */
function nameOfDraft(lab: Lab): string {
  const { dialog, plugin, original } = lab.store.getState();
  const { name } = plugin.protocol;
  const scope = SAME_IN_ALL_SCENARIOS.has(dialog?.type) ? [] : [isOwnName(name) ? '' : name, original.scenarioId];
  return ['dialog', dialog?.type, ...scope].join();
}

const draftOfOpenDialog = (lab: Lab): Draft => draftsOf(lab).get<Draft>(nameOfDraft(lab)) ?? {};

function saveField(lab: Lab, name: string, value: unknown): void {
  draftsOf(lab).set(nameOfDraft(lab), { ...draftOfOpenDialog(lab), [name]: value });
}

/**
 * Like `useState`, for a field of the open dialog. A field that was never edited gets `initial` each time the dialog
 * opens. `given` is new input that the dialog was opened with, and replaces the draft.
 */
export function useDraftField<T>(name: string, initial: T, given?: T): readonly [T, (value: T) => void] {
  const lab = useLab();
  const [value, setValue] = useState((): T => {
    if (given !== undefined) saveField(lab, name, given);
    const draft = draftOfOpenDialog(lab);
    return Object.hasOwn(draft, name) ? (draft[name] as T) : initial;
  });
  const edit = (next: T): void => {
    saveField(lab, name, next);
    setValue(next);
  };
  return [value, edit];
}

/** Call this while the dialog is still open. Its fields keep their values until it closes. */
export function discardDraft(lab: Lab): void {
  draftsOf(lab).set(nameOfDraft(lab), null);
}
