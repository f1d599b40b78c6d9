/** Decides when the properties in a file's `eventually` must hold: some time after the plan, the faults and the requests. */
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import type { Description } from '#protocols/own/description.ts';
import type { Durable, Message, State } from '#protocols/own/node/state.ts';
import { firesEarly, isInterference } from '#protocols/shared/kit/interference.ts';
import { isFaultFree } from '#protocols/shared/kit/verify/fault-free.ts';

const DEFAULT_SETTLING_MS = 1_000;

/** Slower messages and clocks that drift more than this count as faults. */
const FAULT_FREE = { prompt: 20, drift: 1.1 };

/** True if there is no fault, except that up to `maxDown` servers may have crashed. */
export function isCalm(world: World, maxDown: number): boolean {
  const { prompt, drift } = FAULT_FREE;
  if (maxDown === 0) return isFaultFree(world, prompt, drift);
  const all = Object.entries(world.nodes);
  const others = all.filter(([id, { status, boots }]) => status !== 'down' || boots === 0 || !id.startsWith('n'));
  return (
    all.length - others.length <= maxDown && isFaultFree({ ...world, nodes: Object.fromEntries(others) }, prompt, drift)
  );
}

export interface Settling {
  readonly plan: { readonly lines: number; readonly end: Millis };
  /** The time of the last fault, repair or request. It is null while a fault lasts. */
  readonly calmSince: Millis | null;
  /** The event from which the properties must hold, or null if they need not hold now. */
  readonly dueFrom: number | null;
}

/** How long the servers have to settle. It is null if the file has no such properties. */
export function settlingTime({
  eventually,
  recoversWithin,
}: Pick<Description, 'eventually' | 'recoversWithin'>): Millis | null {
  return eventually.length === 0 ? null : (recoversWithin ?? DEFAULT_SETTLING_MS);
}

export function initialSettling({ plan }: Scenario): Settling {
  return { plan: { lines: plan.length, end: plan.at(-1)?.[0] ?? 0 }, calmSince: null, dueFrom: null };
}

/** The last state before the deadline is checked too, because a run that has come to rest has no later event. */
export function lastsBeyond({ now, packets, nodes }: World, deadline: Millis): boolean {
  const isLater = ({ due }: { readonly due: Millis }): boolean => due > deadline;
  return (
    now > deadline ||
    (packets.every(isLater) && Object.values(nodes).every(({ timers }) => Object.values(timers).every(isLater)))
  );
}

export function observeSettling(
  known: Settling,
  moment: Moment<State, Message, Durable>,
  was: World,
  limit: Millis,
  maxDown: number,
): Settling {
  const { world, choice, packet, node } = moment;
  const { plan } = known;
  if (world.restOfLine !== undefined || (world.planned < plan.lines && world.now <= plan.end)) return known;
  const isDisturbed =
    known.calmSince === null ||
    isInterference(choice) ||
    firesEarly(moment, was) ||
    choice?.type === 'request' ||
    packet?.message.type === 'ClientRequest' ||
    (node !== null && world.nodes[node]!.status !== 'up');
  const calmSince = !isDisturbed ? known.calmSince : isCalm(world, maxDown) ? world.now : null;
  const isDue = calmSince !== null && lastsBeyond(world, calmSince + limit);
  const dueFrom = isDue ? (known.dueFrom ?? world.seq) : null;
  return calmSince === known.calmSince && dueFrom === known.dueFrom ? known : { plan, calmSince, dueFrom };
}
