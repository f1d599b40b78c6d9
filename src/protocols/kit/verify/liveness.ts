/**
 * Liveness, said so that a moment can break it: what ought to pass does so before long, once nothing disturbs those whom
 * it is promised to. Observers remember since when, properties ask whether that is too long.
 */
import type { Millis, NodeId, Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { isInterference } from '#protocols/kit/interference.ts';
import type { PropertyEntry } from './properties.ts';
import { memoryOf, type ServerOrClient } from './records.ts';

type Time = Millis | null | undefined;

/** How long it has lasted since the latest of these times, if that is longer than `limit`. null: it is not, or one of them never was. */
export function overdue(now: Millis, limit: Millis, ...since: readonly Time[]): Millis | null {
  const lasted = lastedSince(now, since);
  return lasted !== null && lasted > limit ? lasted : null;
}

function lastedSince(now: Millis, since: readonly Time[]): Millis | null {
  let latest = -Infinity;
  for (const time of since) {
    if (time == null) return null;
    latest = Math.max(latest, time);
  }
  return now - latest;
}

/**
 * Makes properties that are asked of the server that acts: `waits`: true if there is anything that ought to pass; `since`: when
 * that began, and whatever else must have been so all the time; `limit`: how long that may last; `violation`: its terms, or null if it is none after all.
 */
export function timedProperties<S extends ServerOrClient, M, D extends ServerOrClient, G>() {
  type State = NonNullable<ReturnType<typeof memoryOf<S, D>>>;
  return <const T extends Params>(
    source: string,
    waits: (observed: G) => boolean,
    since: (observed: G, node: NodeId) => Time | readonly Time[],
    limit: (state: State) => Millis,
    violation: (state: State, lasted: Millis, observed: G, world: World<S, M, D>) => T | null,
  ): PropertyEntry<S, M, D, G, T> => ({
    kind: 'always',
    timed: true,
    source,
    of: 'moments',
    waits,
    check({ node, world }, _was, observed) {
      const times = node === null ? null : since(observed, node);
      if (times == null) return null;
      const lasted = Array.isArray(times)
        ? lastedSince(world.now, times as readonly Time[])
        : world.now - (times as Millis);
      const state = lasted === null ? null : memoryOf(world.nodes[node!]);
      return state === null || lasted! <= limit(state) ? null : violation(state, lasted!, observed, world);
    },
  });
}

/** Since when each has been in a state that ought to pass. */
export type Since = { readonly [who: string]: Millis };

/** Who is in it now: those who were before keep their time. */
export function updateSince(since: Since, who: readonly string[], now: Millis): Since {
  const same = who.length === Object.keys(since).length && who.every((id) => since[id] !== undefined);
  return same ? since : Object.fromEntries(who.map((id) => [id, since[id] ?? now]));
}

/** Servers that can do something together, and since when. */
export interface ConnectedGroup {
  readonly group: readonly NodeId[];
  readonly since: Millis;
}

/** Members that remain keep their starting time, whatever others join or leave; null: there are too few. */
export function stillConnected<C extends ConnectedGroup>(
  known: C | null,
  here: readonly NodeId[],
  enough: (group: readonly NodeId[]) => boolean,
): C | null {
  const group = known?.group.filter((id) => here.includes(id)) ?? [];
  if (known === null || !enough(group)) return null;
  return group.length === known.group.length ? known : { ...known, group };
}

/** Since when the whole cluster has been free of faults; null: there is one now. */
export type FaultFreeSince = Millis | null;

function hasError(nodes: World['nodes']): boolean {
  for (const id in nodes) if (nodes[id]!.error !== null) return true;
  return false;
}

/** A message is late after `prompt`; a clock is wrong if it runs `drift` times as fast as the others, or as slow. */
export function observeFaultFree<S, M, D>(
  known: FaultFreeSince,
  { choice, losses, world }: Moment<S, M, D>,
  was: World<S, M, D>,
  { prompt, drift }: { readonly prompt: Millis; readonly drift: number },
): FaultFreeSince {
  const { nodes, links, network, packets, now } = world;
  const died = nodes !== was.nodes && hasError(nodes);
  if (losses.length === 0 && !died && !isInterference(choice)) return known;
  const whole =
    network.loss === 0 &&
    network.latency[1] <= prompt &&
    Object.values(nodes).every(({ status, clock: { rate } }) => status === 'up' && rate < drift && rate * drift > 1) &&
    Object.values(links).every(
      ({ cut, held, loss, latency }) => !cut && !held && (loss ?? 0) === 0 && (latency?.[1] ?? 0) <= prompt,
    ) &&
    packets.every(({ held, due, sent }) => !held && due - sent <= prompt);
  return whole ? now : null;
}
