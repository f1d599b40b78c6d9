/** What a restarted server of the ring keeps, loses and forgets, and what it does next. */
import { canonical } from '#base/fingerprint.ts';
import { toObject, valueAt } from '#base/key-table.ts';
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, Slots, ServerState } from '#protocols/ring/node/state.ts';
import { countHints } from '#protocols/ring/node/store.ts';
import { changedItems } from '#protocols/ring/verify/copies.ts';
import { sameItem } from '#protocols/shared/conflicts/node/items.ts';
import { receiversOf } from '#protocols/shared/kit/story/events.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { moment, state, memory, oldDisk, disk }: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
): Recovery {
  const { forgets, next } = strings;
  const stored = disk ?? state.disk;
  const had = memory?.disk ?? oldDisk ?? stored;
  const changed = missingKeys(had.store, stored.store);
  const isChanged = new Set(changed);
  const keys = Object.keys(toObject(stored.store)).filter((key) => !isChanged.has(key));
  const hints = countHints(stored);
  const lostHints = Object.entries(had.hints).flatMap(([home, slots]) => missingKeys(slots, stored.hints[home])).length;
  const hasRing = canonical(had.ring) === canonical(stored.ring);
  const requests = Object.keys(memory?.requests ?? {}).length;
  const isMoving = receiversOf({ moment }, 'Handoff').length > 0 || receiversOf({ moment }, 'Fetch').length > 0;
  return {
    kept: [
      keys.length > 0 && strings.data(keys),
      hints > 0 && strings.hints(hints),
      disk !== null && hasRing && keys.length + hints === 0 && strings.ring,
    ],
    lost: [
      changed.length > 0 && (disk === null ? strings.data : strings.changes)(changed),
      lostHints > 0 && strings.hints(lostHints),
      !hasRing && strings.ringChanges,
    ],
    forgotten: [
      requests > 0 && forgets.requests(requests),
      memory !== null && memory.suspects.length > 0 && forgets.suspects,
    ],
    next: isMoving ? next.handsOver : next.gossips,
  };
}

/** The keys whose versions are not the same in `stored`. */
function missingKeys(had: Slots, stored: Slots | undefined): readonly string[] {
  return [...changedItems(stored, had)].flatMap(([key, item]) =>
    sameItem(item, valueAt(stored, key)?.item ?? null) ? [] : [key],
  );
}
