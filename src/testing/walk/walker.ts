/** A user of a lab without a page, who remembers what Undo should return to. */
import type { Lab } from '#app/lab.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import type { Waypoint } from '#app/run/run-state.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { LabState } from '#app/state.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { compareViews, readView, type View } from './view.ts';

/** How often each check was made. */
export type Counts = Map<string, number>;

export async function openLab(fragment: string, isOwn = false): Promise<Lab> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openFragment(lab, plugins, fragment, isOwn);
  return lab;
}

export async function openLinkOf(lab: Lab, isOwn = false): Promise<Lab> {
  return openLab(`#${(await linkTo(lab)).fragment}`, isOwn);
}

export class Walker {
  lab: Lab;
  /** The screen on which each undoable action was taken. */
  readonly clickedOn = new WeakMap<Waypoint, View>();
  private readonly counts: Counts;

  constructor(lab: Lab, counts: Counts) {
    this.lab = lab;
    this.counts = counts;
  }

  get controller(): Controller {
    return controllerOf(this.lab);
  }

  get state(): LabState {
    return this.lab.store.getState();
  }

  /** Counts a check, and ends the walk if it has found a problem. */
  check(name: string, problem: string | null): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
    if (problem !== null) throw new Error(`${name}: ${problem}`, { cause: name });
  }

  async expectView(name: string, expected: View, lab = this.lab): Promise<void> {
    this.check(name, compareViews(expected, await readView(lab)));
  }

  async expectChange(name: string, before: View): Promise<void> {
    this.check(name, compareViews(before, await readView(this.lab)) === null ? 'nothing changes' : null);
  }
}
