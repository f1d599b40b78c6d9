/** A key placement is an entry like any other. Its page covers the run, which stays as it is until the page closes. */
import { randomId } from '#app/run/random-id.ts';
import type { Plan } from '#placement/lab/plan.ts';
import type { Work } from './work.ts';
import {
  entryOnScreen,
  findEntry,
  withEntry,
  withTrial,
  withViewpoint,
  type Entry,
  type Placement,
  type Remark,
} from './workspace.ts';

/** Call this before a placement becomes the current entry. */
export function coverRun(work: Work): void {
  if (work.entry.placement !== undefined) return;
  work.noteViewpoint();
  const covered = work.record;
  work.uncoverRun = () => {
    work.uncoverRun = null;
    const isHere = covered.id === work.record.id || work.keepsHandout;
    const record = isHere ? work.record : (work.left.get(covered.id) ?? covered);
    const { id, runs } = entryOnScreen(covered);
    const isKnown = findEntry(record.workspace, id) !== undefined;
    const workspace = isKnown ? record.workspace : withTrial(record.workspace, { id, runs, remarks: [] });
    work.switchTo(withViewpoint({ ...record, workspace }, covered.viewpoints[0]!));
  };
}

/** Begins a workspace, unless there is a handout to which the placement may be added. */
export function openPlacement(work: Work, placement: Placement): void {
  const entry: Entry = { id: randomId(), runs: [], placement, remarks: [] };
  coverRun(work);
  if (!work.keepsHandout) return work.start({ handout: null, trials: [entry] }, entry.id);
  work.mark();
  work.commit(withTrial(work.record.workspace, entry), entry.id);
}

/** Only another plan is a step of Undo. Changes during one visit to a text `field` are one step. */
export function changePlacement(work: Work, placement: Placement, field: string | null = null): void {
  const { entry } = work;
  const before = entry.placement!;
  const isEdit = placement.plan !== before.plan || placement.typed !== before.typed;
  if (isEdit) work.mark(field);
  const { workspace } = work.record;
  if (isEdit && !work.isWriting && !workspace.trials.includes(entry)) {
    const detour = { id: randomId(), runs: [], placement, remarks: [], from: entry.id };
    return work.commit(withTrial(workspace, detour), detour.id);
  }
  const follow = (remark: Remark): Remark => followPlan(remark, before.plan, placement.plan);
  work.commit(
    withEntry(workspace, { ...entry, placement, remarks: isEdit ? entry.remarks.map(follow) : entry.remarks }),
  );
}

/** A remark's place is a number of changes. It needs a check if anything up to there differs. */
function followPlan(remark: Remark, before: Plan, after: Plan): Remark {
  const { place, text } = remark;
  if (!place) return remark;
  if (place.to > after.changes.length) return { text, where: 'unplaced', place: null };
  const [was, is] = [before, after].map(({ members, keys, replicas, apart, panes, changes }) =>
    JSON.stringify([members, keys, replicas, apart, panes, changes.slice(0, place.to)]),
  );
  return was === is ? remark : { ...remark, needsCheck: true };
}
