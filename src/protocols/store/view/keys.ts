/** The main picture without a steady load: each key's value in the shards and the backup, its lock, and what was lost. */
import { lookUp } from '#base/persistent-map.ts';
import type { CopiesHeading, CopiesPanel, CopyValue, Losses, ShownCopy } from '#model/panels/copies-panel.ts';
import type { OpId } from '#model/protocol.ts';
import { colourOfValue } from '#model/stage-view.ts';
import type { Moment } from '#model/world.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { initialLayout, ownerOf } from '#protocols/store/node/layout.ts';
import { timeOfVersion, type Machine } from '#protocols/store/node/machine-state.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Change, Item, Message } from '#protocols/store/node/wire.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import { undoes } from '#protocols/store/verify/causes.ts';
import type { AnswerParams } from '#protocols/store/verify/findings.ts';
import { machineOf, replicaAt, settledOwner } from '#protocols/store/verify/leaders.ts';
import { listMissingWrites, wrongAnswersIn, type Observed } from '#protocols/store/verify/observer.ts';
import { allWrites, compareItems, findRequest, type Request } from '#protocols/store/verify/responses.ts';
import { leaseLeft, monitorDiskOf, shardsOf, type ShardFacts } from './shards.ts';

const MAX_ROWS = 6;
const MAX_LOSSES = 3;
/** With more shards, only those of the keys on screen get a column. */
const MAX_SHARDS = 3;

interface Scene {
  readonly moment: Moment<State, Message, Durable>;
  readonly observed: Observed;
  readonly strings: StoreViewStrings;
  readonly writes: readonly Request[];
  readonly missing: readonly AnswerParams[];
}

interface Column {
  readonly heading: CopiesHeading;
  readonly value: (key: string) => ShownCopy | null;
  readonly lock?: (key: string) => ShownCopy | null;
}

const chip = (id: OpId): CopyValue => ({ text: id, colour: colourOfValue(id) });
const placeholder = (text: string): ShownCopy => ({ values: [{ text, colour: null }], details: [], lag: null });

export function keysPanel(moment: Scene['moment'], observed: Observed, strings: StoreViewStrings): CopiesPanel {
  const texts = strings.copies;
  const [writes, missing] = [allWrites(observed.answers), listMissingWrites(observed)];
  const scene = { moment, observed, strings, writes, missing };
  const shards = shardsOf(observed.config, moment.world).filter(
    ({ isSpare, machine }) => !isSpare || machine.items.size > 0,
  );
  const hasLocks = storeConfig(observed).locks !== 'none';
  const all = keysByInterest(scene);
  const keys = all.slice(0, hasLocks ? MAX_ROWS / 2 : MAX_ROWS).sort();
  const servers =
    shards.length === 1
      ? replicaColumns(scene, shards[0]!)
      : shards
          .map((shard) => shardColumn(scene, shard))
          .filter(({ value }) => shards.length <= MAX_SHARDS || keys.some((key) => value(key) !== null));
  const columns = [...servers, ...backupColumns(scene)];
  return {
    type: 'copies',
    id: 'keys',
    title: texts.title,
    lines: keys.length < all.length ? [statement('muted', texts.someKeys(keys.length, all.length))] : [],
    corner: strings.columns.key,
    servers: columns.map(({ heading }) => heading),
    rows: keys.flatMap((key) => [
      { key, kind: '', copies: columns.map(({ value }) => value(key)) },
      ...(hasLocks
        ? [{ key: texts.lock, kind: texts.on(key), copies: columns.map(({ lock }) => lock?.(key) ?? null) }]
        : []),
    ]),
    losses: [lostWrites(scene), lostUpdates(scene)],
    empty: texts.empty,
  };
}

/** Every key that has been written. Those with a lost write come first, and then those with the latest writes. */
function keysByInterest({ writes, missing }: Scene): readonly string[] {
  const versionOf = ({ item, status, highest }: Request) => item?.version ?? (status === 'open' ? Infinity : highest);
  const latest = writes.toSorted((a, b) => versionOf(b) - versionOf(a) || 0);
  return [...new Set([...missing.toReversed(), ...latest].map(({ key }) => key))];
}

function replicaColumns(scene: Scene, shard: ShardFacts): readonly Column[] {
  const { world } = scene.moment;
  const { copies: texts } = scene.strings;
  return shard.copies.map((node) => {
    const replica = replicaAt(world, node);
    const machine = replica && machineOf(replica);
    return {
      heading: { node, isDown: machine === null, isLeader: node === shard.leader, remark: null },
      value: (key) => (machine === null ? placeholder(texts.down) : valueIn(scene, machine, key)),
      lock: (key) => (machine === null ? placeholder(texts.down) : lockIn(scene, shard, machine, key)),
    };
  });
}

/** A shard shows its leader's data, or else that of its most advanced copy. */
function shardColumn(scene: Scene, shard: ShardFacts): Column {
  const { moment, observed, strings } = scene;
  const { copies: texts } = strings;
  const { name, index, machine, running, leader } = shard;
  const [config, disk] = [storeConfig(observed), monitorDiskOf(moment.world)];
  const layout = disk?.move?.to ?? disk?.layout ?? initialLayout(config);
  const cell = (draw: (key: string) => ShownCopy) => (key: string) => {
    if (lookUp(machine.items, key) !== undefined) return draw(key);
    if (ownerOf(layout, key) !== index) return null;
    if (running.length === 0) return placeholder(texts.down);
    return settledOwner({ moment, config }, key) === null ? placeholder(texts.moving) : draw(key);
  };
  return {
    heading: { title: texts.shard(name), remark: leader === null ? strings.leads(null) : null },
    value: cell((key) => valueIn(scene, machine, key)),
    lock: cell((key) => lockIn(scene, shard, machine, key)),
  };
}

function valueIn(scene: Scene, { items }: Machine, key: string): ShownCopy {
  const { observed, strings, writes } = scene;
  const { copies: texts } = strings;
  const item = lookUp(items, key) ?? null;
  const missing = scene.missing.filter((one) => one.key === key).map(({ id }) => id);
  const isBehind = writes.some(
    (write) =>
      write.key === key &&
      (write.status === 'ok' || write.status === 'lost') &&
      compareItems(write.item, item) > 0 &&
      !missing.includes(write.item!.value),
  );
  const isStale = item !== null && missing.includes(item.value);
  const reset = observed.answers.resets.findLast((one) => lookUp(one.items, key) !== undefined);
  const isRestored = item !== null && reset !== undefined && lookUp(reset.items, key)?.value === item.value;
  return {
    values: item === null ? placeholder(texts.noValue).values : [chip(item.value)],
    details: isStale ? [texts.stale] : isRestored ? [texts.restored] : [],
    lag: missing.length > 0 && !isStale ? texts.missing(missing.length) : isBehind ? texts.behind : null,
  };
}

function lockIn(scene: Scene, shard: ShardFacts, { leases }: Machine, key: string): ShownCopy {
  const { moment, strings } = scene;
  const lease = lookUp(leases, key);
  if (lease === undefined) return placeholder(strings.copies.free);
  const left = leaseLeft(moment.world, shard, lease.until);
  const values = [chip(lease.holder)];
  return left > 0
    ? { values, details: [strings.copies.holds, strings.leaseLeft(left)], lag: null }
    : { values, details: [], lag: strings.copies.expired };
}

/** The latest backup, and with continuous backup each key's last two archived changes. */
function backupColumns(scene: Scene): readonly Column[] {
  const { copies: texts } = scene.strings;
  const disk = monitorDiskOf(scene.moment.world);
  const backup = disk?.backups.findLast(({ version }) => version > 0);
  const changes = disk?.archive.segments.flat().flatMap(({ entries }) => entries) ?? [];
  const columnOf = (title: string, entries: Change['entries'], none: string): Column => ({
    heading: { title, remark: null },
    value(key) {
      const values = entries
        .filter(([other]) => other === key)
        .slice(-2)
        .map(([, item]) => (item === null ? { text: texts.deleted, colour: null } : chip((item as Item).value)));
      return values.length === 0 ? placeholder(none) : { values, details: [], lag: null };
    },
  });
  return [
    ...(backup === undefined
      ? []
      : [columnOf(texts.backup(timeOfVersion(backup.version)), backup.entries, texts.noValue)]),
    ...(changes.length === 0 ? [] : [columnOf(scene.strings.archivedLog, changes, texts.noChange)]),
  ];
}

function lostWrites({ observed, strings: { copies: texts }, missing }: Scene): Losses {
  const { answers } = observed;
  const items = missing.slice(-MAX_LOSSES).map(({ id, key }) => {
    const write = findRequest(answers, id)!.item!;
    const after = answers.resets.findLast((reset) => undoes(reset, key, write))?.after;
    const isAfterBackup = after != null && write.version > after;
    const text = isAfterBackup
      ? texts.afterBackup(timeOfVersion(after))
      : after === null
        ? texts.wasDeleted
        : texts.isGone;
    return { label: `${key} = ${id}`, text };
  });
  return { title: texts.lostWrites(items.length, wrongAnswersIn(observed).missingWrites!), items };
}

function lostUpdates({ observed, strings: { copies: texts }, writes }: Scene): Losses {
  const all = wrongAnswersIn(observed).listed.filter(({ property }) => property === 'NoLostUpdates');
  const items = all.slice(-MAX_LOSSES).map(({ params }) => {
    const { id, key } = params as AnswerParams;
    const replaced = findRequest(observed.answers, id)?.item?.update?.replaced;
    const victim = writes.find((write) => write.key === key && write.item !== null && write.item.version === replaced);
    return { label: victim === undefined ? key : `${key} = ${victim.item!.value}`, text: texts.overwritten(id) };
  });
  return { title: texts.lostUpdates(items.length, all.length), items };
}
