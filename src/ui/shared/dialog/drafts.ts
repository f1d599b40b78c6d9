/**
 * What the user has typed in a dialog. It survives Escape, the close button and a click outside, and is discarded only
 * when the dialog is submitted or cancelled.
 */
import { useState } from 'react';
import type { Lab } from '#app/lab.ts';
import { cachedPerObject } from '#base/maps.ts';
import { useLab } from '#ui/shared/use-lab.ts';

type Draft = Map<string, unknown>;

/** Every other dialog takes its defaults from the scenario, and so has one draft per scenario. */
const SAME_IN_ALL_SCENARIOS: ReadonlySet<string | undefined> = new Set(['exercise', 'palette']);

const draftsOf = cachedPerObject((_: Lab) => new Map<string, Draft>());

function draftOfOpenDialog(lab: Lab): Draft {
  const { dialog, plugin, scenarioId } = lab.store.getState();
  const scope = SAME_IN_ALL_SCENARIOS.has(dialog?.type) ? [] : [plugin.protocol.name, scenarioId];
  const key = [dialog?.type, ...scope].join();
  const drafts = draftsOf(lab);
  if (!drafts.has(key)) drafts.set(key, new Map());
  return drafts.get(key)!;
}

/**
 * Like `useState`, for a field of the open dialog. A field that was never edited gets `initial` each time the dialog
 * opens. `given` is new input that the dialog was opened with, and replaces the draft.
 */
export function useDraftField<T>(name: string, initial: T, given?: T): readonly [T, (value: T) => void] {
  const lab = useLab();
  const [value, setValue] = useState((): T => {
    const draft = draftOfOpenDialog(lab);
    if (given !== undefined) draft.set(name, given);
    return draft.has(name) ? (draft.get(name) as T) : initial;
  });
  const edit = (next: T): void => {
    draftOfOpenDialog(lab).set(name, next);
    setValue(next);
  };
  return [value, edit];
}

/** Call this while the dialog is still open. Its fields keep their values until it closes. */
export function discardDraft(lab: Lab): void {
  draftOfOpenDialog(lab).clear();
}
