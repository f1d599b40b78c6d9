/** What a user expects of a tab. It is made only of what they have seen, and knows nothing of how the lab keeps it. */
import type { HistoryEntry } from '#testing/app/fake-history.ts';
import type { FakeTab } from '#testing/app/fake-tab.ts';
import type { Snapshot } from './snapshot.ts';

interface WorkspaceModel {
  /** The screens to which Undo and Redo lead, by how many steps remain in that direction afterwards. */
  readonly past: Map<number, Snapshot>;
  readonly future: Map<number, Snapshot>;
  latest: Snapshot;
  /** The runs of a handout have an entry each in the browser's history, so Back need not lead to `latest`. */
  hadHandout: boolean;
}

/** The walk numbers its remarks and titles, so their texts identify a version of a handout. */
export function outlineIn(text: string): string {
  return [...new Set(text.match(/(?:Remark|Title) \d+/g))].toSorted().join(', ');
}

export class TabModel {
  readonly tab: FakeTab;
  workspace!: WorkspaceModel;
  readonly workspaces = new Map<HistoryEntry, WorkspaceModel>();
  /** The outlines of the handouts that the tab has shown. It may overwrite only their drafts. */
  readonly outlines = new Set<string>();
  /** Set if a write to its storage may have failed since the page was loaded. */
  hasFailedStorage = false;

  constructor(tab: FakeTab) {
    this.tab = tab;
  }

  /** The tab shows a workspace about which nothing else is known. */
  begin(latest: Snapshot): void {
    this.workspace = { past: new Map(), future: new Map(), latest, hadHandout: false };
    this.record(latest);
  }

  record(after: Snapshot): void {
    const { workspace } = this;
    const { past, future, latest: before } = workspace;
    for (const [screens, from, to] of [
      [past, before.undoable, after.undoable],
      [future, before.redoable, after.redoable],
    ] as const) {
      for (const depth of screens.keys()) if (depth >= Math.min(from, to)) screens.delete(depth);
      if (to > from) screens.set(from, before);
    }
    workspace.latest = after;
    workspace.hadHandout ||= after.parts.handout.length > 0;
    // The entry of an introduction that was only watched has no fragment, and holds no work.
    const { entry } = this.tab.history;
    if (entry.url.includes('#')) this.workspaces.set(entry, workspace);
    this.outlines.add(outlineIn(after.parts.remarks.join()));
  }

  /** The subject's workspaces may have changed out of sight. */
  forget(subject: string): void {
    for (const [entry, { latest }] of this.workspaces) if (latest.subject === subject) this.workspaces.delete(entry);
  }

  /** The model of a duplicate of this tab. */
  copyFor(tab: FakeTab): TabModel {
    const model = new TabModel(tab);
    const copies = new Map<WorkspaceModel, WorkspaceModel>();
    const copyOf = (one: WorkspaceModel): WorkspaceModel =>
      copies.getOrInsertComputed(one, () => ({ ...one, past: new Map(one.past), future: new Map(one.future) }));
    model.workspace = copyOf(this.workspace);
    for (const [index, entry] of this.tab.history.entries.entries()) {
      const workspace = this.workspaces.get(entry);
      if (workspace !== undefined) model.workspaces.set(tab.history.entries[index]!, copyOf(workspace));
    }
    for (const outline of this.outlines) model.outlines.add(outline);
    return model;
  }
}
