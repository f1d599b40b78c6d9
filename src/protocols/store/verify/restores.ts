/**
 * Records restores and deletions, and checks that a restore returns to a state that really existed. That state is
 * rebuilt from the responses and the earlier resets, without looking at the backups.
 */
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import type { Draft } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { timeOfVersion } from '#protocols/store/node/machine-state.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { failoverCause, skewCause } from './causes.ts';
import { loseUndoneWrites, startedWithout } from './durability.ts';
import {
  report,
  type Answers,
  type Cause,
  type Context,
  type Reset,
  type ResetClaim,
  type Takeover,
} from './findings.ts';
import { replicaAt, settledOwner } from './leaders.ts';
import { allWrites, compareItems, findRequest } from './responses.ts';

/** What a key held from this version on. */
type Change = { readonly version: number; readonly item: Item | null };

const NO_CHANGE: Change = { version: 0, item: null };

const mapOf = (entries: Iterable<readonly [string, Item | null]>): PersistentMap<Item | null> =>
  [...entries].reduce<PersistentMap<Item | null>>((map, [key, item]) => withEntry(map, key, item), EMPTY_MAP);

export function recordTask(all: Draft<Answers>, task: number): void {
  const tasks = all.commands.at(-1)!;
  if (!all.commands.some((known) => known.includes(task))) all.commands = all.commands.with(-1, [...tasks, task]);
}

export function endCommand(all: Draft<Answers>): void {
  all.commands = [...all.commands, []];
}

/** A primary that steps down also applies resets that were never committed. They count once a later leader has them. */
export function observeReset(all: Draft<Answers>, context: Context, claim: ResetClaim, was: World): void {
  const { node, effects } = context.moment;
  const stepsDown = effects.some((effect) => effect.type === 'note' && effect.note === 'steps-down');
  if (!stepsDown) return recordClaim(all, context, claim);
  const tenure = replicaAt(was, node!)?.tenure?.name;
  if (tenure !== undefined) all.unconfirmed = [...all.unconfirmed, { tenure, claim }];
}

export function confirmResets(all: Draft<Answers>, context: Context, { history }: StoreClaims['takes-over']): void {
  const kept = all.unconfirmed.filter(
    ({ tenure, claim }) => (history[tenure] ?? 0) >= ('upTo' in claim ? claim.upTo : claim.version),
  );
  all.unconfirmed = all.unconfirmed.filter((reset) => !kept.includes(reset));
  for (const { claim } of kept) recordClaim(all, context, claim);
}

function recordClaim(all: Draft<Answers>, context: Context, claim: ResetClaim): void {
  if ('upTo' in claim) recordRestore(all, context, claim);
  else recordDeletion(all, context, claim);
}

/** Every copy reports a reset, and a new primary that lacks it repeats it with another version. */
function isNew(all: Answers, { moment }: Context, shard: number, task: number, version: number): boolean {
  if (all.resets.some((reset) => reset.shard === shard && reset.task > task)) return false;
  const known = all.resets.find((reset) => reset.shard === shard && reset.task === task);
  if (known === undefined || known.version === version) return known === undefined;
  return (replicaAt(moment.world, moment.node!)?.tenure?.epoch ?? -1) >= (all.takeovers[shard]?.epoch ?? 0);
}

function record(all: Draft<Answers>, context: Context, found: Omit<Reset, 'isRepeat'>): void {
  const others = all.resets.filter(({ shard, task }) => shard !== found.shard || task !== found.task);
  const tasks = all.commands.find((known) => known.includes(found.task)) ?? [];
  const reset = { ...found, isRepeat: others.some(({ shard, task }) => shard === found.shard && tasks.includes(task)) };
  all.resets = [...others, reset];
  loseUndoneWrites(all, context, reset);
}

function recordDeletion(all: Draft<Answers>, context: Context, claim: StoreClaims['deletes']): void {
  const { shard, task, version, keys } = claim;
  if (isNew(all, context, shard, task, version))
    record(all, context, { shard, task, version, after: null, items: mapOf(keys.map((key) => [key, null])) });
}

function recordRestore(all: Draft<Answers>, context: Context, claim: StoreClaims['restores']): void {
  const { shard, task, after, upTo: version } = claim;
  if (!isNew(all, context, shard, task, version)) return;
  const owned = allWrites(all).filter(({ key }) => settledOwner(context, key) === shard);
  const items = new Map<string, Item | null>([...owned.map(({ key }) => [key, null] as const), ...claim.items]);
  const known = new Map<string, Change>();
  for (const { key, status, item } of owned) {
    const isKnown = item !== null && (status === 'ok' || status === 'lost') && !wasAbandoned(all, context, item, after);
    if (isKnown && item.version <= after && item.version > (known.get(key)?.version ?? 0))
      known.set(key, { version: item.version, item });
  }
  const earlier = all.resets.filter((reset) => reset.version <= after);
  record(all, context, { shard, task, version, after, items: mapOf(items) });
  for (const [key, item] of items)
    checkRestored(all, context, claim, key, item, withResets(known.get(key) ?? NO_CHANGE, earlier, key));
}

/** The takeover of the primary that the shard had at this version. */
function takeoverAt({ takeovers }: Answers, shard: number, version: number): Takeover | null {
  let takeover = takeovers[shard] ?? null;
  while (takeover !== null && takeover.at > timeOfVersion(version)) takeover = takeover.previous;
  return takeover;
}

/** Whether a failover had lost the write by this version. */
function wasAbandoned(all: Answers, { config }: Context, write: Item, version: number): boolean {
  return config.replication === 'primary-async' && startedWithout(takeoverAt(all, write.shard, version), write);
}

/** The archive cannot know that a primary lacked a write if another failover has lost all that this primary did. */
function revivalCause(all: Answers, { shard }: Item, version: number): Cause | null {
  const { tenure } = takeoverAt(all, shard, version)!;
  for (let later = all.takeovers[shard]!; later.tenure !== tenure; later = later.previous!)
    if (!(tenure in later.history)) return 'asynchronous-replication';
  return skewCause(all);
}

function withResets(change: Change, resets: readonly Reset[], key: string): Change {
  return resets.reduce((last, { version, items }) => {
    const item = version > last.version ? lookUp(items, key) : undefined;
    return item === undefined ? last : { version, item };
  }, change);
}

/** `last` is the key's last known change up to the restored version. A write without a response may have followed it. */
function checkRestored(
  all: Draft<Answers>,
  context: Context,
  { after }: StoreClaims['restores'],
  key: string,
  item: Item | null,
  last: Change,
): void {
  const { moment, config } = context;
  const write = item === null ? undefined : findRequest(all, item.value);
  const isLater = write?.isWrite && write.key === key && item!.version > last.version && item!.version <= after;
  const [value, newer] = [item?.value ?? null, last.item?.value ?? null];
  const params = { id: (value ?? newer)!, key, value, newer };
  const wasRestored = ({ version, items }: Reset) => version <= after && lookUp(items, key)?.value === value;
  if (item !== null && wasAbandoned(all, context, item, after) && !all.resets.some(wasRestored))
    report(all, moment, { ...params, problem: 'wrong-restore', cause: revivalCause(all, item, after) });
  else if (!isLater && compareItems(item, last.item) !== 0)
    report(all, moment, { ...params, problem: 'wrong-restore', cause: failoverCause(all, config, key) });
  else if (write !== undefined && timeOfVersion(write.highest) > timeOfVersion(after))
    report(all, moment, { ...params, problem: 'skewed-restore', newer: null, cause: skewCause(all) });
}
