/**
 * Checks deduplicated files. A file must hold a reference to each of its chunks. That is checked whenever it could stop
 * being true: when a write is acknowledged, a reference disappears, a leader takes over, or a move or a restore ends.
 */
import { entriesOf, lookUp } from '#base/persistent-map.ts';
import { changedKeys } from '#base/persistent-map-diff.ts';
import type { Draft, OpId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { Machine } from '#protocols/store/node/machine-state.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { damageCause } from './causes.ts';
import { report, type Answers, type Context } from './findings.ts';
import { isResponsible, leadersOf, machineOf, replicaAt } from './leaders.ts';
import { findRequest } from './responses.ts';

/** Checks the files that these keys hold now. While a restore has reached only some shards, they are not compared. */
export function checkReferences(all: Draft<Answers>, context: Context, keys: Iterable<string>): void {
  const leaders = leadersOf(all, context.moment.world);
  const machineFor = (key: string): Machine | undefined => {
    const leader = leaders.find((one) => isResponsible(context, one, key));
    return leader && machineOf(leader);
  };
  for (const key of keys) {
    const own = machineFor(key);
    const file = own && lookUp(own.items, key);
    for (const chunk of file?.chunks ?? []) {
      const [other, { value }] = [machineFor(chunk), file!];
      if (other?.generation !== own!.generation || lookUp(other.chunks, chunk)?.holders.includes(value)) continue;
      const cause = damageCause(all);
      report(all, context.moment, { problem: 'dangling-reference', id: value, key, value, newer: null, chunk, cause });
    }
  }
}

export function auditFiles(all: Draft<Answers>, context: Context): void {
  const keys = leadersOf(all, context.moment.world).flatMap((leader) =>
    entriesOf(machineOf(leader).items).map(([key]) => key),
  );
  checkReferences(all, context, keys);
}

/** The keys of the files whose references the acting leader has removed in this event. */
export function releasedFiles(all: Answers, { moment: { node, world } }: Context, was: World): readonly string[] {
  const [before, after] = [replicaAt(was, node!), replicaAt(world, node!)];
  if (before === null || after?.tenure == null) return [];
  const [old, now] = [machineOf(before).chunks, machineOf(after).chunks];
  return changedKeys(old, now).flatMap((chunk) => {
    const kept = new Set(lookUp(now, chunk)?.holders);
    const gone = (lookUp(old, chunk)?.holders ?? []).filter((holder) => !kept.has(holder));
    return gone.flatMap((holder) => findRequest(all, holder)?.key ?? []);
  });
}

/** A file must come back with the chunks that its write had. */
export function checkChunks(all: Draft<Answers>, { moment }: Context, id: OpId, key: string, item: Item): void {
  if (item.chunks?.join() !== findRequest(all, item.value)?.chunks?.join())
    report(all, moment, { problem: 'wrong-chunks', id, key, value: item.value, newer: null, cause: null });
}
