/** Whether there is anything to draw over time: not every protocol's servers have an epoch. */
import type { View } from '#model/view.ts';
import type { World } from '#model/world.ts';
import { lookOfNode } from '#ui/run/looks.ts';

/** Views of plugins one of whose servers has had an epoch: they may have one again. */
const seen = new WeakSet<View>();

/** False once a server runs and none has ever had an epoch; before that it is unknown. Transactions do not count. */
export function haveEpochs(view: View, { nodes }: World, servers: readonly string[]): boolean {
  if (view.epochsRise === false) return false;
  const running = servers.filter((id) => nodes[id]!.status !== 'down');
  if (running.some((id) => lookOfNode(view, nodes[id]!, id).epoch !== null)) seen.add(view);
  return seen.has(view) || running.length === 0;
}
