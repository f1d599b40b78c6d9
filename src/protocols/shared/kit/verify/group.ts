/**
 * Lets an embedding protocol check its log. It provides the log's notes, timers and safety properties, and a projection
 * that presents the embedder's run as if the group ran alone. `G`, `GM` and `GD` are the group's state, messages and
 * disk, and `O` is the observer's state.
 */
import type { DiskModel } from '#model/cause.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { Effect, NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';

export interface GroupChecker<G, GM, GD, O> {
  /**
   * The notes that a group can emit. None is tied to a rule, because the embedder cannot switch the log's rules off.
   */
  readonly notes: ProtocolPlugin['notes'];
  readonly timers: readonly string[];
  /** See `SearchConfig.epochOf`. */
  epochOf(group: G): number;
  initial(members: readonly NodeId[]): O;
  /** Updates the observer with a projected event. The properties and the log panel read the result. */
  observe(observed: O, moment: Moment<G, GM, GD>, was: World<G, GM, GD>): O;
  /** The log's safety properties. */
  readonly properties: readonly Property<G, GM, GD, O>[];
  readonly diskModel: LogDiskModel<GM, GD>;
}

export type LogDiskModel<M, D> = Omit<DiskModel<M, D>, 'affects'>;

/** Applies a log's model to the embedder's disks and messages. The default applies to a disk that holds no log. */
export function diskModelOfGroup<M, D, GM, GD>(
  model: LogDiskModel<GM, GD>,
  diskOf: (disk: D) => GD | undefined,
  messageOf: (message: M) => GM | undefined,
): LogDiskModel<M, D> {
  return {
    electsSilently: model.electsSilently === true,
    hasRegained(disk, lost) {
      const [now, then] = [diskOf(disk), diskOf(lost)];
      return now === undefined || then === undefined ? undefined : model.hasRegained?.(now, then);
    },
    spreadsLoss(message, disk, lost) {
      const [own, now, then] = [messageOf(message), diskOf(disk), diskOf(lost)];
      if (now === undefined || then === undefined) return undefined;
      return own !== undefined && model.spreadsLoss?.(own, now, then);
    },
  };
}

/** Returns a protocol's notes, except those that a group never emits. */
export function notesOfGroup<N extends ProtocolPlugin['notes']>(
  notes: N,
  never: readonly (keyof N)[] = [],
): ProtocolPlugin['notes'] {
  const left = Object.entries(notes).filter(([name]) => !never.includes(name));
  return Object.fromEntries(left.map(([name, note]) => [name, { ...note, rule: null }]));
}

export function propertiesNamed<L extends { readonly name: string }>(
  properties: readonly L[],
  names: readonly L['name'][],
) {
  return names.map((name) => properties.find((property) => property.name === name)!);
}

/**
 * Extracts the group's part from the embedder's state, messages and disk (`S`, `M`, `D`). A method returns undefined if
 * there is no such part.
 */
export interface GroupPart<S, M, D, G, GM, GD> {
  state(state: S): G | undefined;
  disk(disk: D): GD | undefined;
  /** Returns the group's facts, notes and sends in their original form. Other effects are not needed. */
  effect(effect: Effect<M, D>): Effect<GM, GD> | undefined;
  /** Returns the group's name for a timer. Omit it if the embedder does not rename timers. */
  readonly timer?: (timer: string) => string | undefined;
}

export interface Projection<S, M, D, G, GM, GD> {
  /** Returns null if the node is not a member or has no group state left. */
  record(record: NodeRecord<S, D>): NodeRecord<G, GD> | null;
  /** The projected world contains only the members, and no packets. */
  moment(moment: Moment<S, M, D>): Moment<G, GM, GD>;
  world(world: World<S, M, D>): World<G, GM, GD>;
}

export function projectionOf<S, M, D, G, GM, GD>(part: GroupPart<S, M, D, G, GM, GD>): Projection<S, M, D, G, GM, GD> {
  /** Cached, because records are read much more often than they change. */
  const records = new WeakMap<NodeRecord<S, D>, NodeRecord<G, GD> | null>();
  const record = (whole: NodeRecord<S, D>) => {
    if (!records.has(whole)) records.set(whole, recordOf(part, whole));
    return records.get(whole)!;
  };
  const world = lastTwo((whole: World<S, M, D>): World<G, GM, GD> => {
    const nodes: { [id: NodeId]: NodeRecord<G, GD> } = {};
    for (const id in whole.nodes) {
      const member = record(whole.nodes[id]!);
      if (member !== null) nodes[id] = member;
    }
    const { seq, now, prng, links, network, planned } = whole;
    return { seq, now, prng, nodes, packets: [], links, network, planned };
  });
  const moment = lastTwo(({ choice, node, effects, world: whole }: Moment<S, M, D>): Moment<G, GM, GD> => {
    const after = world(whole);
    const own = node !== null && node in after.nodes ? effects.flatMap((effect) => part.effect(effect) ?? []) : [];
    return { choice, node, packet: null, effects: own, losses: [], refused: null, world: after };
  });
  return { record, moment, world };
}

function recordOf<S, M, D, G, GM, GD>(part: GroupPart<S, M, D, G, GM, GD>, record: NodeRecord<S, D>) {
  const state = record.state === null ? null : (part.state(record.state) ?? null);
  const durable = record.durable === null ? null : (part.disk(record.durable) ?? null);
  const unsynced = record.unsynced.flatMap((disk) => part.disk(disk) ?? []) as readonly GD[];
  if (state === null && durable === null && unsynced.length === 0) return null;
  const { timer } = part;
  if (timer === undefined) return { ...record, state, durable, unsynced };
  const timers = Object.entries(record.timers).flatMap(([name, running]) => {
    const own = timer(name);
    return own === undefined ? [] : [[own, running] as const];
  });
  return { ...record, state, durable, unsynced, timers: Object.fromEntries(timers) };
}

/**
 * Memoises the last two calls, because the observer and every property ask for the same event and the worlds before and
 * after it.
 */
function lastTwo<A extends object, R>(make: (from: A) => R): (from: A) => R {
  let [newer, older]: (readonly [A, R] | undefined)[] = [];
  return (from) => {
    if (newer?.[0] !== from) [newer, older] = [older?.[0] === from ? older : [from, make(from)], newer];
    return newer![1];
  };
}

/**
 * Adapts the log's properties for an embedder with one group. `observedOf` extracts the result of the checker's
 * `observe` from the embedder's observer state.
 */
export function propertiesOfGroup<S, M, D, E, G, GM, GD, O>(
  { properties }: GroupChecker<G, GM, GD, O>,
  projection: Projection<S, M, D, G, GM, GD>,
  observedOf: (observed: E) => O,
): readonly Property<S, M, D, E>[] {
  const projected = (moment: Moment<S, M, D>, was: World<S, M, D>, observed: E) =>
    [projection.moment(moment), projection.world(was), observedOf(observed)] as const;
  return properties.map((property) => ({
    name: property.name,
    kind: property.kind,
    source: property.source,
    of: property.of ?? 'moments',
    appliesTo: (...whole) => property.appliesTo?.(...projected(...whole)) === true,
    check: (...whole) => property.check(...projected(...whole)),
  }));
}
