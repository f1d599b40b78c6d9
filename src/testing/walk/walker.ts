/** A user with up to two tabs, who remembers what each should show. */
import type { Lab } from '#app/lab.ts';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { connectWork } from '#app/site/address/connect-work.ts';
import type { LabState } from '#app/state.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import type { FakeTab } from '#testing/app/fake-tab.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { outlineIn, TabModel } from './model.ts';
import { compareSnapshots, takeSnapshot, type Part, type Snapshot } from './snapshot.ts';
import { compareViews } from './view.ts';

/** How often each check was made. */
export type Counts = Map<string, number>;

/** `option` chooses among servers, experiments and the like. An action that the screen does not offer does nothing. */
export type Action = (walker: Walker, before: Snapshot, option: number) => Promise<unknown>;

export function pick<T>(items: readonly T[], option: number): T | undefined {
  return items[option % items.length];
}

export async function openLab(fragment: string, isOwn = false): Promise<Lab> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  connectWork(lab, plugins);
  await openFragment(lab, plugins, fragment, isOwn);
  return lab;
}

export async function openLinkOf(lab: Lab, isOwn = false): Promise<Lab> {
  return openLab(`#${(await linkTo(lab)).fragment}`, isOwn);
}

export class Walker {
  model: TabModel;
  other: TabModel | null = null;
  private readonly counts: Counts;
  /** The outline of each draft on the device, by its key. */
  private drafts = new Map<string, string>();
  private texts = 0;

  constructor(tab: FakeTab, counts: Counts) {
    this.model = new TabModel(tab);
    this.counts = counts;
  }

  get tab(): FakeTab {
    return this.model.tab;
  }

  get lab(): Lab {
    return this.tab.lab;
  }

  get controller(): Controller {
    return controllerOf(this.lab);
  }

  get state(): LabState {
    return this.lab.store.getState();
  }

  newText(kind: 'Remark' | 'Title'): string {
    return `${kind} ${++this.texts}`;
  }

  /** Reads a tab's screen once it is at rest. The model does not learn of it. */
  async look(tab = this.tab): Promise<Snapshot> {
    await tab.focus();
    return takeSnapshot(tab.lab);
  }

  /** Call this after every change that can be undone on its own. */
  async observe(): Promise<Snapshot> {
    const after = await this.look();
    this.model.record(after);
    this.checkDrafts();
    return after;
  }

  /** Goes on in a new tab, and keeps the present one as the other. */
  async moveTo(model: TabModel): Promise<void> {
    await this.other?.tab.close();
    [this.model, this.other] = [model, this.model];
  }

  /** Counts a check, and ends the walk if it has found a problem. */
  check(name: string, problem: string | null): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
    if (problem !== null) throw new Error(`${name}: ${problem}`, { cause: name });
  }

  async expect(name: string, expected: Snapshot, parts: readonly Part[], tab = this.tab): Promise<void> {
    this.check(name, compareSnapshots(expected, await this.look(tab), parts));
  }

  async expectChange(name: string, before: Snapshot): Promise<void> {
    this.check(name, compareViews(before, await this.look()) === null ? 'nothing changes' : null);
  }

  private checkDrafts(): void {
    const stored = [...this.tab.browser.localStorage.items].filter(([key]) => key.startsWith('consensus-lab.remarks.'));
    const drafts = new Map(stored.map(([key, text]) => [key, outlineIn(text)]));
    for (const [key, outline] of this.drafts)
      if (drafts.get(key) !== outline)
        this.check('Tabs', this.model.outlines.has(outline) ? null : `the draft with ${outline} is overwritten`);
    this.drafts = drafts;
  }
}
