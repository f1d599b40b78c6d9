/** What happens to hints when their holder or their owner leaves the ring. */
import { toObject, valueAt } from '#base/key-table.ts';
import { withoutKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { digestOf } from './items.ts';
import { membersWith, statusOf } from './membership.ts';
import type { ServerTurn } from './server-turn.ts';
import { dropHint, mergeAllIntoStore, mergeIntoStore } from './store.ts';

/** Turns the hints for a server that has left into ordinary keys, which are then handed over to their new owners. */
export function returnHints(turn: ServerTurn): void {
  for (const [home, slots] of Object.entries(turn.disk.hints)) {
    if (statusOf(turn.ring, home) !== 'gone') continue;
    const items = Object.entries(toObject(slots)).map(([key, { item }]) => [key, item] as const);
    if (items.length > turn.batchSize) {
      mergeAllIntoStore(turn, items, home);
      turn.keep({ hints: withoutKey(turn.disk.hints, home) });
      continue;
    }
    for (const [key, item] of items) {
      mergeIntoStore(turn, key, item, home);
      dropHint(turn, home, key);
    }
  }
}

/**
 * A leaving server passes its hints to a member that stays, and keeps trying the members in turn. Cassandra transfers
 * hints too, but retries only once.
 */
export function transferHints(turn: ServerTurn): void {
  const { ring, disk, state } = turn;
  const hints = Object.entries(disk.hints)
    .flatMap(([home, slots]) => Object.entries(toObject(slots)).map(([key, { item }]) => ({ key, item, home })))
    .slice(0, turn.batchSize);
  // @why transfers-hints
  const members = membersWith(ring, 'normal').filter((node) => !state.suspects.includes(node));
  const to = members[state.hintTurn % members.length];
  // @why transfers-hints
  if (hints.length === 0 || to === undefined) return;
  state.hintTurn += 1;
  turn.note('transfers-hints', { to, keys: [...new Set(hints.map(({ key }) => key))] });
  for (const hint of hints) turn.send(to, { type: 'Handoff', why: 'leaving', ...hint, ring });
}

/** Deletes a hint that another member has stored, unless it has changed since it was sent. */
export function onHintTransferred(turn: ServerTurn, to: NodeId, home: NodeId, key: string, digest: number): void {
  const slot = valueAt(turn.disk.hints[home], key);
  if (slot === undefined) return;
  // @why hint-changed hint-transferred
  if (digestOf(slot.item) !== digest) return turn.note('hint-changed', { key, home });
  dropHint(turn, home, key);
  turn.note('hint-transferred', { key, home, to });
}
