/**
 * The table of faults. Each entry says what a fault affects and what repairs it. The page, Heal, random tests and
 * measured runs all learn from here which faults are in force.
 */
import type { CATEGORY, Choice } from './choice.ts';
import type { LinkId, PacketId } from './ids.ts';
import type { NodeId } from './protocol.ts';
import { linkId, type Link, type Network, type NodeRecord, type Packet, type World } from './world.ts';

/** The parts of a world that a fault can affect, and how a choice names them. */
interface Scopes {
  readonly network: { readonly part: Network; readonly named: unknown };
  readonly link: { readonly part: Link; readonly named: readonly LinkId[] };
  readonly message: { readonly part: Packet; readonly named: PacketId };
  readonly node: { readonly part: NodeRecord; readonly named: NodeId };
}
type Scope = keyof Scopes;

/** A lasting fault is a value that differs from the normal one. Setting the normal value repairs it. */
interface Entry<S extends Scope, V> {
  readonly affects: S;
  /**
   * What the page's Heal does. Scenarios arrange their events with latencies, clocks and held messages, so Heal only
   * undoes what the user did to those.
   *
   * - `end` sets the normal value, whoever caused the fault.
   * - `endOutage` does so too, but last, and even in an exercise.
   * - `endIfUsers` does so only if the user caused the fault.
   * - `revert` brings back the value that the user replaced.
   */
  readonly heal: 'end' | 'endOutage' | 'endIfUsers' | 'revert';
  /** The page names and ends the more severe faults first. */
  readonly severity: number;
  read(part: Scopes[S]['part']): V;
  /** `usual` is the network that counts as healthy. */
  normal(usual: Network): NoInfer<V>;
  /** The choice that sets a value. */
  write(value: NoInfer<V>, target: Scopes[S]['named']): Choice;
  /** The value that a choice sets, if it sets one. */
  setBy(choice: Choice): NoInfer<V> | undefined;
}

const lasting = <S extends Scope, V>(entry: Entry<S, V>): Entry<S, V> => entry;

function switchedBy(on: Choice['type'], ...off: readonly Choice['type'][]): (choice: Choice) => boolean | undefined {
  return ({ type }) => (type === on || off.includes(type) ? type === on : undefined);
}

type FaultType = { [T in Choice['type']]: (typeof CATEGORY)[T] extends 'fault' ? T : never }[Choice['type']];

/**
 * Null means that the choice leaves nothing of its own to repair. Random tests make their repairs in this order, so
 * moving an entry changes the runs of existing seeds.
 */
const FAULTS = {
  loss: lasting({
    affects: 'network',
    heal: 'end',
    severity: 9,
    read: ({ loss }) => loss,
    normal: () => 0,
    write: (probability) => ({ type: 'loss', probability }),
    setBy: (choice) => (choice.type === 'loss' ? choice.probability : undefined),
  }),
  duplication: lasting({
    affects: 'network',
    heal: 'end',
    severity: 4,
    read: ({ duplicate }) => duplicate,
    normal: () => 0,
    write: (probability) => ({ type: 'duplication', probability }),
    setBy: (choice) => (choice.type === 'duplication' ? choice.probability : undefined),
  }),
  latency: lasting({
    affects: 'network',
    heal: 'revert',
    severity: 6,
    read: ({ latency }) => latency,
    normal: ({ latency }) => latency,
    write: (latency) => ({ type: 'latency', latency }),
    setBy: (choice) => (choice.type === 'latency' ? choice.latency : undefined),
  }),
  reorder: lasting({
    affects: 'network',
    heal: 'revert',
    severity: 3,
    read: ({ reorder }) => reorder,
    normal: ({ reorder }) => reorder,
    write: (on) => ({ type: 'reorder', on }),
    setBy: (choice) => (choice.type === 'reorder' ? choice.on : undefined),
  }),
  slow: lasting({
    affects: 'link',
    heal: 'revert',
    severity: 5,
    read: ({ latency }) => latency,
    normal: () => null,
    write: (latency, links) => ({ type: 'slow', links, latency }),
    setBy: (choice) => (choice.type === 'slow' ? choice.latency : undefined),
  }),
  lossy: lasting({
    affects: 'link',
    heal: 'end',
    severity: 8,
    read: ({ loss }) => loss,
    normal: () => null,
    write: (loss, links) => ({ type: 'lossy', links, loss }),
    setBy: (choice) => (choice.type === 'lossy' ? choice.loss : undefined),
  }),
  cut: lasting({
    affects: 'link',
    heal: 'endOutage',
    severity: 11,
    read: ({ cut }) => cut,
    normal: () => false,
    write: (isCut, links) => ({ type: isCut ? 'cut' : 'mend', links }),
    setBy: switchedBy('cut', 'mend'),
  }),
  holdLink: lasting({
    affects: 'link',
    heal: 'endOutage',
    severity: 7,
    read: ({ held }) => held,
    normal: () => false,
    write: (isHeld, links) => ({ type: isHeld ? 'holdLink' : 'releaseLink', links }),
    setBy: switchedBy('holdLink', 'releaseLink'),
  }),
  hold: lasting({
    affects: 'message',
    heal: 'endIfUsers',
    severity: 1,
    read: ({ held }) => held,
    normal: () => false,
    write: (isHeld, packet) => ({ type: isHeld ? 'hold' : 'release', packet }),
    setBy: switchedBy('hold', 'release'),
  }),
  clock: lasting({
    affects: 'node',
    heal: 'revert',
    severity: 2,
    read: ({ clock }) => clock.rate,
    normal: () => 1,
    write: (rate, node) => ({ type: 'clock', node, rate }),
    setBy: (choice) => (choice.type === 'clock' ? choice.rate : undefined),
  }),
  slowDisk: lasting({
    affects: 'node',
    heal: 'end',
    severity: 10,
    read: ({ disk }) => disk?.latency ?? null,
    normal: () => null,
    write: (latency, node) => ({ type: 'slowDisk', node, latency }),
    setBy: (choice) => (choice.type === 'slowDisk' ? choice.latency : undefined),
  }),
  crash: lasting({
    affects: 'node',
    heal: 'endOutage',
    severity: 12,
    read: ({ status }) => status === 'down',
    normal: () => false,
    write: (isDown, node) => ({ type: isDown ? 'crash' : 'restart', node }),
    setBy: switchedBy('crash', 'restart'),
  }),
  pause: lasting({
    affects: 'node',
    heal: 'endOutage',
    severity: 12,
    read: ({ status }) => status === 'paused',
    normal: () => false,
    write: (isPaused, node) => ({ type: isPaused ? 'pause' : 'resume', node }),
    setBy: switchedBy('pause', 'resume', 'crash'),
  }),
  // A partition is a number of cuts.
  partition: null,
  backup: null,
  drop: null,
  duplicate: null,
  delay: null,
  reset: null,
} satisfies { readonly [T in FaultType]: Entry<Scope, unknown> | null };

type Table = typeof FAULTS;
export type LastingKind = { [T in FaultType]: Table[T] extends null ? never : T }[FaultType];

/** The value of one kind of fault at one link, message or node. For the whole network, `target` is empty. */
export type Condition<K extends LastingKind = LastingKind> = {
  [T in K]: { readonly kind: T; readonly target: string; readonly value: ReturnType<Table[T]['read']> };
}[K];

export const entryOf = ({ kind }: Pick<Condition, 'kind'>): Entry<Scope, unknown> => FAULTS[kind];

const KINDS = (Object.keys(FAULTS) as FaultType[]).filter((kind): kind is LastingKind => FAULTS[kind] !== null);

const conditionOf = (kind: LastingKind, target: string, value: unknown) => ({ kind, target, value }) as Condition;

/** Identifies what a condition is about, whatever its value. */
export const keyOf = ({ kind, target }: Condition): string => `${kind} ${target}`;

export const hasSameValue = (one: Condition, other: Condition | undefined): boolean =>
  other !== undefined && String(one.value) === String(other.value);

/** The same condition with its normal value. */
export const toNormal = (one: Condition, usual: Network): Condition =>
  conditionOf(one.kind, one.target, entryOf(one).normal(usual));

export const isNormal = (one: Condition, usual: Network): boolean => hasSameValue(one, toNormal(one, usual));

export const bySeverity = (a: Condition, b: Condition): number => entryOf(b).severity - entryOf(a).severity;

/** The faults of the network, of links, of messages and of each node, in that order. Distances between sites are not faults. */
export function faultsInForce({ network, links, packets, nodes }: World, usual: Network): readonly Condition[] {
  const faults: Condition[] = [];
  const collect = (scope: Scope, parts: readonly (readonly [string, Scopes[Scope]['part']])[]): void => {
    for (const kind of KINDS) {
      const entry = entryOf({ kind });
      if (entry.affects !== scope) continue;
      const normal = String(entry.normal(usual));
      for (const [target, part] of parts) {
        const value = entry.read(part);
        // Delivery in order is never a fault, even if the usual network reorders.
        if (value !== false && String(value) !== normal) faults.push(conditionOf(kind, target, value));
      }
    }
  };
  collect('network', [['', network]]);
  collect('link', Object.entries(links));
  collect(
    'message',
    packets.map((packet) => [packet.id, packet]),
  );
  for (const node of Object.entries(nodes)) collect('node', [node]);
  return faults;
}

/** The values that a choice sets. `links` are those that `heal` may find cut or held. */
export function conditionsSetBy(choice: Choice, links: readonly LinkId[] = []): readonly Condition[] {
  if (choice.type === 'heal')
    return links.flatMap((link) => [conditionOf('cut', link, false), conditionOf('holdLink', link, false)]);
  if (choice.type === 'partition') {
    const nodes = choice.groups.flatMap((group, side) => group.map((id) => ({ id, side })));
    return nodes.flatMap((from) =>
      nodes
        .filter((to) => to.side !== from.side || (to !== from && !choice.keepsCuts))
        .map((to) => conditionOf('cut', linkId(from.id, to.id), to.side !== from.side)),
    );
  }
  return KINDS.flatMap((kind) => {
    const value = FAULTS[kind].setBy(choice);
    return value === undefined ? [] : targetsOf(choice).map((target) => conditionOf(kind, target, value));
  });
}

function targetsOf(choice: Choice): readonly string[] {
  if ('links' in choice) return choice.links;
  if ('node' in choice) return [choice.node];
  return ['packet' in choice ? choice.packet : ''];
}

/** The choices that set these values. Links that get the same value share a choice. */
export function choicesToSet(conditions: readonly Condition[]): readonly Choice[] {
  const isOnLink = (one: Condition): boolean => entryOf(one).affects === 'link';
  const groups = Map.groupBy(conditions, (one) => (isOnLink(one) ? `${one.kind} ${String(one.value)}` : one));
  return Array.from(groups.values(), (group) => {
    const first = group[0]!;
    return entryOf(first).write(first.value, isOnLink(first) ? group.map(({ target }) => target) : first.target);
  });
}

/** The choices that end these faults. If a link is cut or held, one `heal` restores all such links. */
export function choicesToRepair(faults: readonly Condition[], usual: Network): readonly Choice[] {
  const choices = choicesToSet(faults.map((fault) => toNormal(fault, usual)));
  const heal: Choice = { type: 'heal' };
  return [
    ...new Set(choices.map((choice) => (choice.type === 'mend' || choice.type === 'releaseLink' ? heal : choice))),
  ];
}
