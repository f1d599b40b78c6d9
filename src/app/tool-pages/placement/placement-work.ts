/** Keeps the placement tool and the user's work in step, which gives the tool Undo and a place in a handout. */
import type { Lab } from '#app/lab.ts';
import { completePlan } from '#app/share/placement-link.ts';
import { entryState } from '#app/site/address/history.ts';
import { findRecord, returnToEntry } from '#app/site/address/return-to-work.ts';
import { changePlacement, openPlacement } from '#app/work/placement-entry.ts';
import { findEntry, type Placement } from '#app/work/workspace.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { ownKeysIn } from './own-keys.ts';
import { currentDraft, placement, type PlacementState } from './placement-store.ts';

interface Names {
  readonly workspace?: unknown;
  readonly entry?: unknown;
}

export class PlacementWork {
  /** Names the entry that the tool showed last, as a history entry does. */
  names: Names = {};
  private readonly lab: Lab;
  /** The value on which both last agreed, and the tool's own form of its plan. */
  private synced: { readonly value: Placement; readonly plan: Plan } | null = null;
  private replaced: Placement | undefined;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  /** `isTyping` says whether a text field has the focus. `renamed` is called with `names` set. Returns a function that stops it. */
  follow(isTyping: () => boolean, renamed: () => void): () => void {
    let isStopped = false;
    const stops = [
      // One action of the user can change the tool's store several times.
      placement.subscribe(() => queueMicrotask(() => isStopped || this.commit(isTyping()))),
      this.lab.screen.work.store.subscribe(() => this.read() && renamed()),
    ];
    return () => {
      isStopped = true;
      this.synced = null;
      for (const stop of stops) stop();
    };
  }

  /** Makes what the tool shows a new entry. */
  open(): void {
    this.write((value) => openPlacement(this.lab.screen.work, value));
  }

  /** Goes on with the current or the latest placement, when the address names none. */
  async begin(): Promise<void> {
    const { work } = this.lab.screen;
    const isAtHand = !work.keepsHandout || this.names.workspace === work.record.id;
    if (work.entry.placement !== undefined) this.read();
    else if (!isAtHand || !(await this.resume(this.names))) this.open();
  }

  /** Returns false if the tab has no such placement. */
  async resume({ workspace, entry }: Names = entryState()): Promise<boolean> {
    const record = findRecord(this.lab, String(workspace));
    if (record === null || findEntry(record.workspace, String(entry))?.placement === undefined) return false;
    return returnToEntry(this.lab, record, String(entry));
  }

  private write(change: (value: Placement) => void): void {
    const state = placement.getState();
    const { plan, at, follow } = state;
    const complete = plan === this.synced?.plan ? this.synced.value.plan : completePlan(plan);
    const value = { plan: complete, at, follow, typed: currentDraft(state), isPrivate: ownKeysIn(plan.keys) !== null };
    // The work notifies its subscribers while it still has the previous value, which must not replace the tool's.
    this.replaced = this.lab.screen.work.entry.placement;
    this.synced = { value, plan };
    change(value);
    this.replaced = undefined;
  }

  private commit(isTyping: boolean): void {
    const { work } = this.lab.screen;
    const { synced } = this;
    if (synced === null || work.entry.placement !== synced.value) return;
    const state = placement.getState();
    const { at, follow, typed = null } = synced.value;
    if (state.plan === synced.plan && state.at === at && state.follow === follow && currentDraft(state) === typed)
      return;
    const field = isTyping && state.plan.changes.length === synced.plan.changes.length ? 'placement' : null;
    this.write((value) => changePlacement(work, value, field));
  }

  /** Shows the work's placement. Returns whether it belongs to another entry than before. */
  private read(): boolean {
    const { record, entry } = this.lab.screen.work;
    const value = entry.placement;
    if (value === undefined || value === this.replaced) return false;
    const isOther = this.names.entry !== entry.id || this.names.workspace !== record.id;
    this.names = { workspace: record.id, entry: entry.id };
    if (value !== this.synced?.value) {
      const { plan, at, follow, typed = null } = value;
      this.synced = { value, plan };
      const draft = typed as PlacementState['draft'];
      placement.setState({ plan, at, follow, draft, selected: null, asking: null, problem: null });
    }
    return isOther;
  }
}

export const placementWorkOf = cachedPerObject((lab: Lab) => new PlacementWork(lab));
