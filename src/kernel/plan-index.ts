/** What routing needs to know about a whole plan. It is computed once, because a plan can have many thousands of lines. */
import { nodeOf } from '#model/choice-nodes.ts';
import type { ChoiceOf } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

type Request = ChoiceOf<'request'>;

interface PlanIndex {
  /** The nodes that its lines act on. */
  readonly nodes: ReadonlySet<NodeId>;
  /** The requests that name a server, by time. Of those that are routed alike, it has only the first. */
  readonly addressed: ReadonlyMap<Millis, readonly Request[]>;
}

const indexes = new WeakMap<Scenario['plan'], PlanIndex>();

export const isRead = ({ command }: Request): boolean => command.startsWith('get ');

export function indexOf(plan: Scenario['plan']): PlanIndex {
  const known = indexes.get(plan);
  if (known !== undefined) return known;
  const addressed = new Map<Millis, readonly Request[]>();
  for (const [at, line] of plan) {
    if (line.type !== 'request' || line.to === undefined) continue;
    const earlier = addressed.get(at) ?? [];
    if (!earlier.some((one) => one.to === line.to && one.routed === line.routed && isRead(one) === isRead(line)))
      addressed.set(at, [...earlier, line]);
  }
  const index = { nodes: new Set(plan.flatMap(([, line]) => nodeOf(line)?.split(',') ?? [])), addressed };
  indexes.set(plan, index);
  return index;
}
