/**
 * Jepsen's named partition shapes, applied to the cluster on screen. A shape is null if the cluster is too small, has
 * no leader, or already has all of the shape's cuts.
 */
import { bridge, halves, majoritiesRing } from '#kernel/partition-shapes.ts';
import { isolate } from '#kernel/partitions.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { clusterOf, rosterOf } from '#app/plugins/plugin-view.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { addCuts } from '#kernel/cuts.ts';

export type ShapeId = 'one' | 'halves' | 'bridge' | 'ring' | 'leader';

type Shape = ChoiceOf<'partition' | 'cut'>;

/** Spare servers go with the majority, which is the last group. Otherwise they would connect the two sides. */
function withSpares(shape: Shape, spares: readonly NodeId[]): Shape {
  if (shape.type !== 'partition') return shape;
  return { ...shape, groups: shape.groups.with(-1, [...shape.groups.at(-1)!, ...spares]) };
}

export function shapesOf(state: LabState): readonly (readonly [ShapeId, Choice | null])[] {
  const { world } = momentOf(state);
  const { spares } = rosterOf(state.branch, world);
  const servers = clusterOf(state.branch, world).servers.filter((id) => !spares.includes(id));
  const leader = leaderOf(state.plugin.protocol, world);
  const from = (least: number, choice: () => Shape): Choice | null =>
    servers.length >= least ? addCuts(world, withSpares(choice(), spares)) : null;
  return [
    ['one', from(2, () => isolate(servers, servers.at(-1)!))],
    ['halves', from(2, () => halves(servers))],
    ['bridge', from(3, () => bridge(servers))],
    ['ring', from(4, () => majoritiesRing(servers))],
    ['leader', leader === null ? null : from(2, () => isolate(servers, leader))],
  ];
}

/** The choice that separates these groups and leaves other cuts in place, or null if they are already apart. */
export function splitInto(world: World, groups: readonly (readonly NodeId[])[]): Choice | null {
  return addCuts(world, { type: 'partition', groups });
}
