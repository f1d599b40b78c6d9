/**
 * Stores every handout that the user writes in the browser, as they type. A draft is deleted only by its author,
 * and a tab never overwrites what another tab has written.
 */
import * as v from 'valibot';
import type { Lab } from '#app/lab.ts';
import { handoutOf, type Handout } from '#app/play/handout.ts';
import { randomId } from '#app/run/random-id.ts';
import { json, Stored } from '#app/screen/stored.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { digest } from '#app/share/codec.ts';
import { writeHandoutFile } from '#app/share/handout-file.ts';
import { saveOnCommit } from '#app/work/on-commit.ts';
import { draftOf, type DraftLink, type StoredHandout } from '#app/work/workspace.ts';
import { cachedPerObject } from '#base/maps.ts';
import { remarkStrings } from './strings/en.ts';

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

/** Starts saving the lab's handouts. */
export const keepDrafts = cachedPerObject((lab: Lab): void => {
  const { work } = lab.screen;
  let saved = { handout: null as StoredHandout | null, length: 0 };
  saveOnCommit(work, () => {
    const { handout } = work.record.workspace;
    const link = draftOf(work.record);
    if (link === undefined || handout === saved.handout) return saved.length;
    const file = writeHandoutFile(handoutOf(lab).getState()!);
    saved = { handout, length: file.length };
    const next = save(lab, file, link);
    if (next !== link) work.annotate({ drafts: { ...work.record.drafts, [handout!.id]: next } });
    return file.length;
  });
  const isOnlyInMemory = (id: string): boolean => !drafts.isSaved(id) && drafts.get(id) !== null;
  drafts.subscribe(() => warnBeforeLeaving('remarks', drafts.ids().some(isOnlyInMemory)));
});

/** Returns the draft that now has the file, and the digest of what reached the browser's storage. */
function save(lab: Lab, file: string, link: DraftLink): DraftLink {
  const handout = handoutOf(lab).getState()!;
  const { id } = link;
  const stored = drafts.get(id);
  const written = digest(file);
  if ((written === link.digest && drafts.isSaved(id)) || (stored === null && isEmpty(handout))) return link;
  if (stored?.file === file && drafts.isSaved(id)) return { id, digest: written };
  if (stored !== null && drafts.isSaved(id) && digest(stored.file) !== link.digest) {
    lab.showProblem((language) => ({ kind: 'storage', ...remarkStrings[language].drafts.forked }));
    return save(lab, file, { id: randomId(), digest: null });
  }
  // Editing a copy of one's own link continues its draft.
  const twin = stored === null ? listDrafts().find((draft) => draft.file === file) : undefined;
  if (twin !== undefined) return { id: twin.id, digest: written };
  const name = handout.title || (handout.runs.flatMap(({ remarks }) => remarks)[0]?.text ?? '');
  drafts.set(isEmpty(handout) ? null : { name, savedAt: Date.now(), file }, id);
  return drafts.isSaved(id) ? { id, digest: isEmpty(handout) ? null : written } : link;
}
