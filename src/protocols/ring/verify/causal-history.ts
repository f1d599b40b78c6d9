/**
 * The true causal history, which clocks and timestamps only approximate and no server knows: every version with
 * everything that its writer had seen (Schwarz and Mattern 1994).
 */
import { getOwn } from '#base/own.ts';
import type { Env, NodeId, OpId } from '#model/protocol.ts';
import { isAtMost, idsOf } from '#protocols/shared/conflicts/node/items.ts';
import { operationOf } from '#protocols/ring/node/items.ts';
import { conflicts } from '#protocols/ring/node/settings.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';
import type { UsedQuorum } from './quorums.ts';

export interface KnownVersion {
  readonly id: string;
  readonly op: OpId;
  readonly key: string;
  /** Null for a delete. */
  readonly value: string | null;
  readonly at: number;
  /** The version's actor and counter, or null under last-writer-wins. */
  readonly dot: readonly [actor: string, counter: number] | null;
  /** The remembered versions that its writer had seen. */
  readonly past: readonly string[];
  /** Its position in the order of acknowledgements, or null if it was never acknowledged. */
  readonly acked: number | null;
  /** The period of stable membership in which it began, or null if the ring was changing. */
  readonly era: number | null;
  /** Whether it may be lost, because the only servers that had it may have been removed permanently. */
  readonly excused: boolean;
  /** The servers that had stored it when its coordinator acknowledged it. See `mayMissWrites`. */
  readonly quorum?: UsedQuorum;
}

export interface CausalHistory extends Pick<Env, 'config'> {
  readonly versions: { readonly [key: string]: readonly KnownVersion[] };
}

export function versionNamed({ versions }: CausalHistory, key: string, id: string): KnownVersion | undefined {
  return getOwn(versions, key)?.find((version) => version.id === id);
}

/** The acknowledged writes that must not be lost. */
export function acknowledgedVersions({ versions }: CausalHistory, key: string): readonly KnownVersion[] {
  return (getOwn(versions, key) ?? []).filter(
    ({ acked, value, excused }) => acked !== null && value !== null && !excused,
  );
}

/**
 * Whether these versions include the wanted one or legitimately supersede it. Forgotten versions get the benefit of the
 * doubt.
 */
export function containsVersion(
  history: CausalHistory,
  key: string,
  ids: readonly string[],
): (wanted: KnownVersion) => boolean {
  const standing: KnownVersion[] = [];
  for (const id of ids) {
    const known = versionNamed(history, key, id);
    if (known !== undefined) standing.push(known);
    else if (!id.startsWith('before.')) return () => true;
  }
  if (conflicts(history) === 'last-writer-wins')
    return (wanted) => standing.some((known) => known.op === wanted.op || isAtMost(wanted, known));
  const seen = new Set(standing.flatMap(({ op, past }) => [op, ...past.map(operationOf)]));
  return ({ op }) => seen.has(op);
}

/**
 * Finds a value among these versions that an acknowledged delete has removed, and that is back only because its write was
 * coordinated a second time.
 */
export function deletedDuplicate(
  history: CausalHistory,
  key: string,
  ids: readonly string[],
): { readonly version: string; readonly back: string } | null {
  for (const version of getOwn(history.versions, key) ?? []) {
    const { value, acked, dot, past } = version;
    if (value !== null || acked === null || dot === null) continue;
    const back = ids.find(
      (id) =>
        !past.includes(id) &&
        past.some((seen) => operationOf(seen) === operationOf(id)) &&
        versionNamed(history, key, id)?.value != null,
    );
    if (back !== undefined && containsVersion(history, key, ids)(version)) return { version: version.id, back };
  }
  return null;
}

/** The live versions of a key on a disk, optionally including hints. */
export function idsOn({ store, hints }: ServerDurable, key: string, withHints: boolean): readonly string[] {
  const own = idsOf(getOwn(store, key)?.item ?? null);
  if (!withHints) return own;
  return [...own, ...Object.values(hints).flatMap((slots) => idsOf(getOwn(slots, key)?.item ?? null))];
}

type Disks = Iterable<readonly [NodeId, ServerDurable]>;

/** The servers whose disks hold the version or one that replaced it. */
export function holders(
  history: CausalHistory,
  disks: Disks,
  wanted: KnownVersion,
  withHints: boolean,
): readonly NodeId[] {
  const { key } = wanted;
  return [...disks].flatMap(([node, disk]) =>
    containsVersion(history, key, idsOn(disk, key, withHints))(wanted) ? [node] : [],
  );
}
