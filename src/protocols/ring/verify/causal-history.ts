/**
 * The history that clocks and timestamps stand for, and no server knows: every version with all that its writer had seen,
 * written out in full (causal histories; Schwarz and Mattern 1994).
 */
import { getOwn } from '#base/own.ts';
import type { Env, NodeId, OpId } from '#model/protocol.ts';
import { isAtMost, idsOf } from '#protocols/ring/node/items.ts';
import { conflicts } from '#protocols/ring/node/settings.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';

export interface KnownVersion {
  readonly id: string;
  readonly op: OpId;
  readonly key: string;
  /** null: a delete. */
  readonly value: string | null;
  readonly at: number;
  /** Under which name and number its clock knows it; null: it has none (last-writer-wins). */
  readonly dot: readonly [actor: string, counter: number] | null;
  /** All that its writer had seen, of what is remembered. */
  readonly past: readonly string[];
  /** Its index in the order in which clients were answered; null: no client was. */
  readonly acked: number | null;
  /** The ring was the same everywhere when it was begun, and this is since when; null: it was not. */
  readonly era: number | null;
  /** It may be lost: the only servers that had it were removed for good, or may have been. */
  readonly excused: boolean;
}

export interface CausalHistory extends Pick<Env, 'config'> {
  readonly versions: { readonly [key: string]: readonly KnownVersion[] };
}

export function versionNamed({ versions }: CausalHistory, key: string, id: string): KnownVersion | undefined {
  return getOwn(versions, key)?.find((version) => version.id === id);
}

/** Writes that were acknowledged to a client, and whose loss nothing excuses. */
export function acknowledgedVersions({ versions }: CausalHistory, key: string): readonly KnownVersion[] {
  return (getOwn(versions, key) ?? []).filter(
    ({ acked, value, excused }) => acked !== null && value !== null && !excused,
  );
}

/** Which versions of a key are known, or were replaced rightly, by who has these. Of a version that is not remembered the best is believed. */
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
  const seen = new Set(standing.flatMap(({ op, past }) => [op, ...past]));
  return ({ id, op }) => seen.has(op) || seen.has(id);
}

/** What of a key stands on a disk: in the store, and in hints where they count. */
export function idsOn({ store, hints }: ServerDurable, key: string, withHints: boolean): readonly string[] {
  const own = idsOf(getOwn(store, key)?.item ?? null);
  if (!withHints) return own;
  return [...own, ...Object.values(hints).flatMap((slots) => idsOf(getOwn(slots, key)?.item ?? null))];
}

type Disks = Iterable<readonly [NodeId, ServerDurable]>;

/** The servers on whose disks that version is, or what replaced it. */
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
