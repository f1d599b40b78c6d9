/**
 * Moves a fault to another time. From the earlier of its old and new times, manual choices become plan lines, so that
 * they keep their times whatever changes before them.
 */
import { nodesOf } from '#model/choice-nodes.ts';
import type { Millis } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Planned, Scenario, Scripted } from '#model/trace.ts';
import { wasPlanned } from '#model/world.ts';

import { isAttached, latestAt, type Branch } from './branch.ts';

export interface Rescheduled {
  readonly scenario: Scenario;
  readonly script: readonly Scripted[];
  /** What was moved, as text. */
  readonly what: string;
  /** The last moment that both runs share. */
  readonly from: number;
}

/**
 * Returns null if the moment at `seq` is neither manual nor planned, or if attached programs would have to be rerun.
 */
export function rescheduled(branch: Branch, seq: number, wanted: Millis): Rescheduled | null {
  if (isAttached(branch)) return null;
  // Nothing can be moved to before the checkpoint at which a run begins.
  const to = Math.max(wanted, branch.moments[0]!.world.now);
  const moment = branch.moments[seq];
  const before = branch.moments[seq - 1];
  if (moment?.choice == null || before === undefined) return null;
  const { scenario, script } = branch;
  const manual = script.find(([at]) => at === seq - 1);
  const line = wasPlanned(moment.world, before.world) ? moment.world.planned - 1 : null;
  if (manual === undefined && line === null) return null;
  // A line for several nodes moves as a whole, so the runs part before its first event.
  const first = line === null ? seq : branch.moments.findIndex(({ world }) => world.planned > line);
  const parting = Math.min(first - 1, latestAt(branch, to));
  const named = script.flatMap(([after, , other]) => (after >= parting ? nodesOf(other) : []));
  const namesAdded = named.some((id) => !(id in branch.moments[0]!.world.nodes));
  // A plan may name only the clients that it adds itself.
  const placements = script.filter(([, , { type }]) => namesAdded && type === 'client');
  const from = Math.min(parting, ...placements.map(([after]) => after));
  const choice = manual?.[2] ?? scenario.plan[line!]![1];
  const kept = script.filter(([at]) => at < from);
  const later = script
    .filter((other) => other[0] >= from && other !== manual)
    .map(([, at, other]): Planned => [at, other]);
  const plan = scenario.plan.filter((_, index) => index !== line);
  // A request that moves back takes along the line that placed its client.
  const others = [...plan, ...later].map(([at, other]): Planned => {
    const isPlacement = other.type === 'client' && choice.type === 'request' && other.node === choice.node;
    return [isPlacement && at === moment.world.now ? Math.min(at, to) : at, other];
  });
  return {
    scenario: { ...scenario, plan: [...others, [to, choice] as Planned].sort(([a], [b]) => a - b) },
    script: kept,
    what: print(choice),
    from,
  };
}
