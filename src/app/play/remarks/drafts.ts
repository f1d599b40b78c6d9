/**
 * Stores every handout that the user writes in the browser, at every keystroke. A draft is deleted only by its author,
 * and a tab never overwrites what another tab has written.
 */
import * as v from 'valibot';
import type { Lab } from '#app/lab.ts';
import { handoutOf, type Handout } from '#app/play/handout.ts';
import { json, Stored } from '#app/screen/stored.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { writeHandoutFile } from '#app/share/handout-file.ts';
import { cachedPerObject } from '#base/maps.ts';
import { updateHandout } from './runs.ts';

const DraftForm = v.object({
  /** The title, or else the first remark. */
  name: v.string(),
  savedAt: v.number(),
  file: v.string(),
});

export type Draft = v.InferOutput<typeof DraftForm>;

export const drafts = new Stored(
  'remarks.',
  json((value) => v.parse(DraftForm, value)),
);

export function newDraftId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/** The newest comes first. */
export function listDrafts(): readonly (Draft & { readonly id: string })[] {
  const all = drafts.ids().flatMap((id) => {
    const draft = drafts.get(id);
    return draft === null ? [] : { ...draft, id };
  });
  return all.toSorted((a, b) => b.savedAt - a.savedAt);
}

export function isEmpty({ title, runs }: Handout): boolean {
  return title === '' && runs.length === 1 && runs[0]!.remarks.length === 0;
}

/** Starts saving the lab's handouts. The result has each draft's file as this tab last read or wrote it. */
export const keepDrafts = cachedPerObject((lab: Lab) => {
  const known = new Map<string, string>();
  handoutOf(lab).subscribe((handout, before) => {
    if (handout?.draft == null) return;
    const isSame = handout.draft === before?.draft && handout.title === before.title && handout.runs === before.runs;
    if (!isSame) save(lab, handout, handout.draft, known);
  });
  const isOnlyInMemory = (id: string): boolean => !drafts.isSaved(id) && drafts.get(id) !== null;
  drafts.subscribe(() => warnBeforeLeaving('remarks', drafts.ids().some(isOnlyInMemory)));
  return known;
});

function save(lab: Lab, handout: Handout, id: string, known: Map<string, string>): void {
  const stored = drafts.get(id);
  if (stored === null && isEmpty(handout)) return;
  const file = writeHandoutFile(handout);
  if (stored !== null && file === known.get(id)) return;
  if (stored !== null && stored.file !== known.get(id)) return updateHandout(lab, { draft: newDraftId() });
  // Editing a copy of one's own link continues its draft.
  const twin = stored === null ? listDrafts().find((draft) => draft.file === file) : undefined;
  known.set(twin?.id ?? id, file);
  if (twin !== undefined) return updateHandout(lab, { draft: twin.id });
  const name = handout.title || (handout.runs.flatMap(({ remarks }) => remarks)[0]?.text ?? '');
  drafts.set(isEmpty(handout) ? null : { name, savedAt: Date.now(), file }, id);
}
