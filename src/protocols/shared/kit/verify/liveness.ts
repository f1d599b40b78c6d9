/**
 * Bounded liveness, which a single event can violate: a condition must end within a time limit once the servers
 * involved are free of faults. Observers record when it began, and properties check whether it has lasted too long.
 */
import type { Millis, NodeId, Params } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { PropertyEntry } from './properties.ts';
import { memoryOf, type ServerOrClient } from './records.ts';

type Time = Millis | null | undefined;

/**
 * Returns the time since the latest of the given times if it exceeds `limit`. Returns null otherwise, or if any of the
 * times is missing.
 */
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
 * Returns a factory for timed properties, checked on the server that acts. `waits` is true if anything is pending.
 * `since` gives the times at which the wait and its preconditions began. `limit` is the longest allowed wait.
 * `violation` returns the violation's parameters, or null if there is none after all.
 */
export function timedProperties<S extends ServerOrClient, M, D extends ServerOrClient, G>() {
  type State = NonNullable<ReturnType<typeof memoryOf<S, D>>>;
  return <const T extends Params>(
    source: string,
    waits: (observed: G) => boolean,
    since: (observed: G, node: NodeId) => Time | readonly Time[],
    limit: (state: State, world: World<S, M, D>) => Millis,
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
      return state === null || lasted! <= limit(state, world) ? null : violation(state, lasted!, observed, world);
    },
  });
}

/** For each node, the time at which it entered a state that should be temporary. */
export type Since = { readonly [who: string]: Millis };

/** Sets the nodes that are now in the state. Those that were already in it keep their start time. */
export function updateSince(since: Since, who: readonly string[], now: Millis): Since {
  const same = who.length === Object.keys(since).length && who.every((id) => since[id] !== undefined);
  return same ? since : Object.fromEntries(who.map((id) => [id, since[id] ?? now]));
}

/** Whether any of the waits in `before` is over. */
export function hasEnded(before: Since, after: Since): boolean {
  return before !== after && Object.keys(before).some((who) => after[who] === undefined);
}

/** A group of servers that can cooperate, and the time since which they could. */
export interface ConnectedGroup {
  readonly group: readonly NodeId[];
  readonly since: Millis;
}

/** The remaining members keep the group's start time when others join or leave. Returns null if too few remain. */
export function stillConnected<C extends ConnectedGroup>(
  known: C | null,
  here: readonly NodeId[],
  enough: (group: readonly NodeId[]) => boolean,
): C | null {
  const group = known?.group.filter((id) => here.includes(id)) ?? [];
  if (known === null || !enough(group)) return null;
  return group.length === known.group.length ? known : { ...known, group };
}
