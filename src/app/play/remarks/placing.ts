/** Finds the places of remarks that came from a link or a file, or whose run has changed. */
import type { Lab } from '#app/lab.ts';
import {
  handoutOf,
  isSingleRun,
  runOnScreen,
  type HandoutEntry,
  type HandoutRun,
  type Remark,
} from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { cutAfter, violatedAt, type Branch } from '#app/run/branch.ts';
import { cachedPerObject } from '#base/maps.ts';
import { placeInOtherEntry } from './other-entries.ts';
import { followPin, pinAt, type Pin } from './pins.ts';
import { findPlace, whereOf } from './places.ts';
import { copies, copyOf, findRun, setRemarks } from './runs.ts';

type Anchor = NonNullable<Remark['anchor']>;

const needsPlace = ({ place, isStale }: Remark): boolean => place === undefined || isStale === true;

/** Remarks that the author rewrites in the meantime stay as they are. */
export async function placeRemarks(lab: Lab, run: HandoutEntry): Promise<void> {
  const open = run.remarks.filter(needsPlace);
  if (open.length === 0) return;
  const copy = run.placement === undefined && isSingleRun(run) ? await copyFromScreen(lab, run) : undefined;
  const placed = new Map<Remark, Remark>();
  for (const remark of open)
    placed.set(remark, await (copy ? place(run as HandoutRun, copy, remark) : placeInOtherEntry(run, remark)));
  for (const { trace } of open.flatMap(({ anchor }) => anchor?.recordings ?? []))
    if (trace !== run.shared?.trace) copies.delete(trace);
  const remarks = findRun(lab, run.id)?.remarks ?? [];
  const latest = remarks.map((remark) => placed.get(remark) ?? remark);
  if (remarks.some((remark) => placed.has(remark))) setRemarks(lab, run.id, latest, copy && (() => copy));
}

/** Like `copyOf`, but a run that is on screen needs no replay. */
function copyFromScreen(lab: Lab, run: HandoutRun): Promise<Branch> {
  const { branch } = lab.store.getState();
  const { trace } = run.shared;
  if (runOnScreen(lab) === run && !copies.has(trace) && branch.moments.length > trace.length)
    copies.set(trace, Promise.resolve(cutAfter(branch, trace.length)));
  return copyOf(run);
}

/** Null if the remark had no place. */
const pins = new WeakMap<Anchor, Pin | null>();

async function place({ plugin }: HandoutRun, copy: Branch, { isStale: _, ...remark }: Remark): Promise<Remark> {
  const { anchor } = remark;
  if (anchor === undefined) return { ...remark, place: await findPlace(copy, remark.where) };
  if (!pins.has(anchor)) {
    const written = await copyOf({ plugin, shared: anchor.recordings[0]! });
    const found = await findPlace(written, anchor.where);
    pins.set(anchor, found && (await pinAt(written, found)));
  }
  const pin = pins.get(anchor)!;
  const moved = pin && (await followPin(copy, pin));
  const found = moved?.place ?? null;
  const needsCheck = found !== null && (moved!.isMoved || anchor.needsCheck === true);
  return { ...remark, place: found, where: whereOf(found), needsCheck };
}

/** Places the remarks of the run on screen whenever it changes. `done` settles once they have followed the latest change. */
export const placingOf = cachedPerObject((lab: Lab) => {
  const placing = { done: Promise.resolve() };
  const { work } = lab.screen;
  let runs = handoutOf(lab).getState()?.runs ?? [];
  work.store.subscribe(() => {
    const before = runs;
    runs = handoutOf(lab).getState()?.runs ?? [];
    const run = runOnScreen(lab);
    const follow = async (): Promise<void> => {
      const latest = run && findRun(lab, run.id);
      if (latest) await placeRemarks(lab, latest);
      const traces = new Set(
        handoutOf(lab)
          .getState()
          ?.runs.map(({ shared }) => shared?.trace),
      );
      for (const { shared } of before) if (shared && !traces.has(shared.trace)) copies.delete(shared.trace);
      if (watched !== undefined) await returnToRemark(lab, watched);
    };
    const old = before.find(({ id }) => id === run?.id);
    const watched = old && findWatchedAnchor(lab, old, run!);
    if (runs !== before || run?.remarks.some(needsPlace))
      placing.done = placing.done.then(follow).catch((error: unknown) => lab.screen.fail(error));
  });
  return placing;
});

/** The remark at which the author was, if they have just changed the number of servers. */
function findWatchedAnchor(lab: Lab, before: HandoutEntry, run: HandoutEntry): Anchor | undefined {
  const [was, is] = [before, run].map(({ shared }) => shared?.trace.scenario.servers.length);
  const left = lab.screen.work.record.past.at(-1)?.viewpoints[0];
  if (was === is || !isSingleRun(run) || left?.shows !== 'round') return undefined;
  const { event } = left.positions[0]!;
  return run.remarks.find((remark) => remark.isStale && remark.place?.kind === 'round' && remark.place.to === event)
    ?.anchor;
}

/** Another cluster is at another round at the same time, so the author's remark would seem to have vanished. */
async function returnToRemark(lab: Lab, anchor: Anchor): Promise<void> {
  const { branch, cursor, problem } = await lab.screen.queue(async () => lab.store.getState());
  const found = runOnScreen(lab)?.remarks.find((remark) => remark.anchor === anchor)?.place;
  // A notice or a violation that the change has brought up stays on screen.
  if (found && problem === null && !violatedAt(branch, cursor)) await controllerOf(lab).showRound(found.to);
}
