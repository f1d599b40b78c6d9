import { toObject } from '#base/key-table.ts';
import { writeValue } from '#model/value-text.ts';
import { contentsText } from '#protocols/shared/kit/view/panels.ts';
import type { Snapshot } from '#protocols/zab/node/history.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import type { ViewStrings } from '#protocols/zab/strings/en-view.ts';

/** Formats a snapshot's zxid and contents. */
export function snapshotText({ zxid, machine }: Snapshot, { none }: ViewStrings): string {
  const store = toObject(machine.store);
  // The state of a group's application may contain values that are not strings.
  const isStore = Object.values(store).every((value) => typeof value === 'string');
  return `≤${zxidText(zxid)} · ${isStore ? contentsText(store, none) : writeValue('store', store)}`;
}
