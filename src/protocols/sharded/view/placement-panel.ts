/**
 * The placement panel. Each shard has the colour of the group that actually serves it, and moving and stale shards are
 * marked.
 */
import { toObject } from '#base/key-table.ts';
import { joinClauses } from '#base/prose.ts';
import type { RingArc, RingKey, RingOwner, RingPanel, Statement } from '#model/panels/panels.ts';
import { crc16 } from '#placement/hashes/checksums.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { committedConfig, groupMachines, holdersOf, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { leaderIn, newestConfig, type ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { shardOf, ringPosition } from '#protocols/sharded/node/layout.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import { SHARD_MOVES } from '#protocols/sharded/node/notes.ts';
import { blockersOf } from '#protocols/sharded/node/shards.ts';
import type { Config, Shard, ShardId } from '#protocols/sharded/node/state.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';

export function placementPanel(world: ShardedWorld, observed: ShardedObserved, strings: ViewStrings): RingPanel {
  const config = newestConfig(world) ?? committedConfig(observed);
  const base = { type: 'ring', id: 'ring', ...strings.panels.ring } as const;
  if (config === null) return { ...base, form: 'slots', owners: [], arcs: [], keys: [], lines: [] };
  const spans = spansOf(config);
  const busiest = Math.max(1, ...spans.map(({ shard }) => observed.load[shard] ?? 0));
  const arcs = spans.map((span) => arcOf(world, observed, config, span, busiest, strings));
  return {
    ...base,
    form: config.placement === 'range' ? 'line' : config.placement,
    arcs,
    owners: ownersOf(world, observed, arcs, strings),
    keys: keysOf(observed, config),
    lines: linesOf(world, observed, config, strings),
  };
}

interface Span {
  readonly shard: ShardId;
  readonly from: number;
  readonly to: number;
  /** The start of its range, or null if keys are hashed. */
  readonly range: string | null;
}

/** The spans in order, without gaps. Ranges are positioned by their letters in the alphabet. */
function spansOf({ ranges, owners }: Config): readonly Span[] {
  const starts =
    ranges === null
      ? owners.map((_, shard) => ({ shard, from: shard / owners.length, range: null }))
      : ranges.map(({ shard, from: range }) => ({ shard, from: place(range), range }));
  return starts.map((start, i) => ({ ...start, to: starts[i + 1]?.from ?? 1 }));
}

/** The relative position of a key between '' and 'zz…', based on its first three letters. */
function place(text: string): number {
  let share = 0;
  for (let i = 0; i < 3; i += 1) {
    const code = (text.codePointAt(i) ?? 96) - 96;
    share += Math.min(26, Math.max(0, code)) / 27 ** (i + 1);
  }
  return Math.min(1, share);
}

function arcOf(
  world: ShardedWorld,
  observed: ShardedObserved,
  config: Config,
  { shard, from, to, range }: Span,
  busiest: number,
  { ring, nobody }: ViewStrings,
): RingArc {
  const held = holdersOf(observed, shard);
  const holder = (wanted: Shard['state']) => held.find(([, { state }]) => state === wanted) ?? [null, null];
  const owner = config.owners[shard] ?? null;
  const group = holder('serving')[0] ?? owner;
  const [taker, pulled] = holder('pulling');
  const [giver, left] = holder('leaving');
  const move =
    taker !== null ? { from: pulled.other!, to: taker } : giver !== null ? { from: giver, to: left.other! } : null;
  const requests = observed.load[shard] ?? 0;
  const text = ring.arc(shard, group, group === null ? null : leaderIn(world, group), requests, range);
  const more =
    move !== null
      ? [ring.moving(shard, move.from, move.to)]
      : group !== owner && group !== null && owner !== null
        ? [ring.stale(shard, group, owner, config.num)]
        : [];
  return {
    from,
    to,
    owner: group ?? nobody,
    copies: group === null ? [] : [group],
    state: move !== null ? 'moving' : group !== owner ? 'stale' : 'settled',
    label: String(shard),
    load: requests / busiest,
    ...(move === null ? {} : { move }),
    text: joinClauses([text, ...more]),
  };
}

function ownersOf(
  world: ShardedWorld,
  { groups, load }: ShardedObserved,
  arcs: readonly RingArc[],
  { ring, nobody }: ViewStrings,
): readonly RingOwner[] {
  const requestsOf = (some: readonly RingArc[]) => some.reduce((sum, { label }) => sum + (load[Number(label)] ?? 0), 0);
  const total = requestsOf(arcs);
  const names = new Set([...Object.keys(groups).filter((group) => group !== 'g0'), ...arcs.map(({ owner }) => owner)]);
  return [...names].map((group): RingOwner => {
    const own = arcs.filter(({ owner }) => owner === group);
    const requests = requestsOf(own);
    const share = own.reduce((sum, { from, to }) => sum + to - from, 0);
    if (group === nobody) return { id: group, node: null, label: group, tone: 'idle', share, load: null, text: group };
    const leader = leaderIn(world, group);
    return {
      id: group,
      node: leader,
      label: ring.owner(group, leader),
      tone: leader === null ? 'down' : 'leading',
      share,
      load: total === 0 ? null : requests / total,
      text: ring.ownerText(group, leader, own.length, requests),
    };
  });
}

/** The most keys that are drawn. */
const MOST_KEYS = 80;

function keysOf(observed: ShardedObserved, config: Config): readonly RingKey[] {
  const keys = new Map<string, RingKey>();
  for (const [, { shards }] of groupMachines(observed)) {
    for (const { state, data } of Object.values(shards)) {
      for (const [key, value] of Object.entries(toObject(data))) {
        if (keys.size >= MOST_KEYS || (keys.has(key) && state !== 'serving')) continue;
        keys.set(key, { at: position(config, key), label: key, state: 'agreed', text: `${key} = ${value}` });
      }
    }
  }
  return [...keys.values()];
}

function position(config: Config, key: string): number {
  if (config.placement === 'range') return place(key);
  if (config.placement === 'ring') return ringPosition(key);
  const count = config.owners.length;
  return (shardOf(config, key) + ((Math.floor(crc16(key) / count) % 16) + 0.5) / 16) / count;
}

/** One line for each group that has no leader, or has not applied the newest configuration. */
function linesOf(
  world: ShardedWorld,
  observed: ShardedObserved,
  { num, groups }: Config,
  { lines: says }: ViewStrings,
) {
  const lines: Statement[] = [];
  const say = (...parts: Parameters<typeof statement>) => lines.push(statement(...parts));
  for (const [group, machine] of groupMachines(observed)) {
    const { config, pending, shards } = machine;
    const joined = groups[group] !== undefined || Object.keys(shards).length > 0;
    if (leaderIn(world, group) === null && joined) say('bad', says.noLeader(group));
    if (pending !== null) say('warn', says.waits(group, pending.num, blockersOf(machine).map(shortTid)), SHARD_MOVES);
    else if (config.num < num && joined) say('muted', says.behind(group, config.num, num));
  }
  return lines;
}
