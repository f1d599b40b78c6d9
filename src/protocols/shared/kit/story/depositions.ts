/** Recognises a run in which leaders keep being deposed. */
import { CATEGORY } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { LASTING_TIMEOUTS } from './lasting.ts';

const isFaultOrRepair = ({ choice }: Moment): boolean =>
  choice === null || ['fault', 'repair'].includes(CATEGORY[choice.type]);

/** The events since the last fault or repair in which a server in this role emitted this note. */
export function depositionsIn(moments: readonly Moment[], note: string, role: string): readonly Moment[] {
  return moments
    .slice(moments.findLastIndex(isFaultOrRepair))
    .filter(({ effects }) =>
      effects.some((one) => one.type === 'note' && one.note === note && one.with['role'] === role),
    );
}

/**
 * The depositions since the latest leader that lasted. A term counts only from the last fault or repair, and not at all if someone
 * forced another server's timeout during it.
 */
export function endsOfShortTerms(
  moments: readonly Moment[],
  depositions: readonly Moment[],
  role: string,
  timeoutMs: Millis,
): readonly Moment[] {
  const isForced = ({ choice, world }: Moment): boolean =>
    choice?.type === 'fire' &&
    (moments[world.seq - 1]!.world.nodes[choice.node]?.timers[choice.timer]?.due ?? 0) > world.now;
  const isLeading = ({ world }: Moment, node: NodeId): boolean =>
    (world.nodes[node]!.state as { readonly role?: string } | null)?.role === role;
  let ends: readonly Moment[] = [];
  for (const end of depositions) {
    const { seq, now } = end.world;
    let start = seq - 1;
    while (!isFaultOrRepair(moments[start]!) && isLeading(moments[start - 1]!, end.node!)) start--;
    if (now - moments[start]!.world.now >= LASTING_TIMEOUTS * timeoutMs) ends = [];
    else if (!moments.slice(start, seq).some((one) => one.node !== end.node && isForced(one))) ends = [...ends, end];
  }
  return ends;
}

/** The run repeats itself unless it has been calm for longer than the last `count` events took. */
export function isRecurring(events: readonly Moment[], count: number, now: number): boolean {
  if (events.length < count) return false;
  const last = events.at(-1)!.world.now;
  return now - last <= last - events.at(-count)!.world.now;
}
