/** A fault or repair that changes nothing, such as `loss 0%` on a perfect network, must not excuse or postpone anything. */
import { canonical } from '#base/fingerprint.ts';
import { CATEGORY } from '#model/choice.ts';
import type { Moment, World } from '#model/world.ts';

function isNoOp({ choice, refused, losses, world }: Moment, was: World): boolean {
  if (choice === null || (CATEGORY[choice.type] !== 'fault' && CATEGORY[choice.type] !== 'repair')) return false;
  if (refused !== null) return true;
  if (choice.type === 'clock')
    return (choice.jump ?? 0) === 0 && world.nodes[choice.node]!.clock.rate === was.nodes[choice.node]!.clock.rate;
  if (choice.type === 'backup' || losses.length > 0 || world.nodes !== was.nodes || world.packets !== was.packets)
    return false;
  return canonical([world.links, world.network]) === canonical([was.links, was.network]);
}

/** Returns the moment as observers should see it. In a no-op, only the time and the plan advance. */
export function withoutNoOp(moment: Moment, was: World): Moment {
  if (!isNoOp(moment, was)) return moment;
  const { nodes, links, network } = was;
  return { ...moment, choice: { type: 'skip' }, node: null, world: { ...moment.world, nodes, links, network } };
}
