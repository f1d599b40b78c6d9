/** Keeps a handout in step with the screen. An author's change replaces its run, and anyone else's is a detour. */
import type { Lab } from '#app/lab.ts';
import {
  handoutOf,
  isAt,
  isWriting,
  lastPlaces,
  relatedRun,
  runIds,
  runOnScreen,
  type HandoutRun,
  type Remark,
} from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { violatedAt } from '#app/run/branch.ts';
import { cachedPerObject } from '#base/maps.ts';
import { placeOnScreen } from './on-screen.ts';
import { followPin, pinAt, type Pin } from './pins.ts';
import { findPlace, whereOf } from './places.ts';
import { captureRun, copyOf, findRun, replaceRemarks, shareCopy, updateHandout, updateRun } from './runs.ts';

class Follower {
  /** Settles once the remarks have followed the latest change. */
  moving: Promise<void> = Promise.resolve();
  private readonly lab: Lab;
  /** A presenter's experiment stays a detour after the presentation has ended. */
  private isDetour = false;

  constructor(lab: Lab) {
    this.lab = lab;
    // Editing the start opens a new scenario, which still belongs to the same run.
    lab.store.subscribe(({ original }, before) => {
      const id = runIds.get(before.original);
      const isEdit = controllerOf(lab).mode.kind === 'editing-start' && !runIds.has(original);
      if (isEdit && id !== undefined) runIds.set(original, id);
    });
    controllerOf(lab).subscribe(() => this.update());
  }

  /** Makes the run on screen the new version of `run`, and moves the remarks to their moments in it. */
  adopt(run: HandoutRun): void {
    const { lab } = this;
    for (const remark of run.remarks.filter((one) => !anchors.has(one)))
      anchors.set(remark, { pin: pinOf(run, remark), needsCheck: remark.needsCheck === true });
    const changed = { ...run, ...captureRun(lab, run.id) };
    const isResized = changed.shared.trace.scenario.servers.length !== run.shared.trace.scenario.servers.length;
    const left = lastPlaces.get(lab);
    const watched = isResized && left?.kind === 'round' && run.remarks.find((remark) => isAt(lab, remark, left));
    updateRun(lab, run.id, changed);
    const move = async (): Promise<void> => {
      await moveRemarks(lab, changed);
      if (watched) await returnToRemark(lab, anchors.get(watched)!);
    };
    this.moving = this.moving.then(move).catch((error: unknown) => lab.screen.fail(error));
  }

  private update(): void {
    const { lab } = this;
    const run = relatedRun(lab);
    if (run === null) return;
    const handout = handoutOf(lab).getState()!;
    const index = handout.runs.indexOf(run);
    // A subject's tab or Undo can bring back another of the runs.
    if (index !== handout.index) return updateHandout(lab, { index });
    if (runOnScreen(lab) !== null) {
      this.isDetour = false;
      lastPlaces.set(lab, placeOnScreen(lab));
    } else if (!isWriting(lab) || !controllerOf(lab).can.remark) this.isDetour = true;
    else if (!this.isDetour) this.adopt(run);
  }
}

export const followerOf = cachedPerObject((lab: Lab) => new Follower(lab));

/** A remark as its author last left it. Every change is measured against this, so Undo restores the remark exactly. */
interface Anchor {
  /** Null if the remark had no place. */
  readonly pin: Promise<Pin | null>;
  readonly needsCheck: boolean;
}

const anchors = new WeakMap<Remark, Anchor>();

async function pinOf(run: HandoutRun, { place, where }: Remark): Promise<Pin | null> {
  const branch = await copyOf(run);
  const found = place === undefined ? await findPlace(branch, where) : place;
  return found && pinAt(branch, found);
}

/** Another cluster is at another round at the same time, so the author's remark would seem to have vanished. */
async function returnToRemark(lab: Lab, anchor: Anchor): Promise<void> {
  const { branch, cursor, problem } = await lab.screen.queue(async () => lab.store.getState());
  const place = runOnScreen(lab)?.remarks.find((remark) => anchors.get(remark) === anchor)?.place;
  // A notice or a violation that the change has brought up stays on screen.
  if (place && problem === null && !violatedAt(branch, cursor)) await controllerOf(lab).showRound(place.to);
}

async function moveRemarks(lab: Lab, run: HandoutRun): Promise<void> {
  const { id, shared } = run;
  const branch = await copyOf(run);
  const moved = new Map<Remark, Remark>();
  for (const remark of findRun(lab, id)?.remarks ?? []) {
    const anchor = anchors.get(remark);
    if (anchor === undefined) continue;
    const pin = await anchor.pin;
    const { place, isMoved } = pin === null ? { place: null, isMoved: false } : await followPin(branch, pin);
    const needsCheck = place !== null && (isMoved || anchor.needsCheck);
    const next = { ...remark, place, where: whereOf(place), needsCheck };
    anchors.set(next, anchor);
    moved.set(remark, next);
  }
  // The saved run must contain the remarks' events.
  const isShort = [...moved.values()].some(({ place }) => place && place.to > shared.trace.length);
  if (isShort && findRun(lab, id)?.shared === shared) updateRun(lab, id, { shared: shareCopy(branch, shared) });
  replaceRemarks(lab, id, moved);
}
