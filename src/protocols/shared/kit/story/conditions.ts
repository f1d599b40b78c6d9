/** The conditions under which an outlook may say that something can happen. */
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { endsOf, type World } from '#model/world.ts';

/** A sentence that describes the present and predicts nothing. */
export function fact(text: string): Prediction<never> {
  return { text, expects: null };
}

/** Forecasts assume the real protocol, so every rule must be on, apart from the `harmless` ones. */
export function keepsRules({ off }: Scenario, ...harmless: readonly string[]): boolean {
  return off.every((rule) => harmless.includes(rule));
}

/** True if messages between these nodes are neither lost at random nor slower than at the start. */
export function isReliable({ network, links, packets }: World, scenario: Scenario, among: readonly NodeId[]): boolean {
  const isInside = (link: string): boolean => endsOf(link).every((node) => among.includes(node));
  return (
    network.loss === 0 &&
    network.latency[1] <= scenario.network.latency[1] &&
    !packets.some(({ id, held }) => held && isInside(id)) &&
    Object.entries(links).every(
      ([link, { latency, loss }]) =>
        (latency === null && (loss === null || loss === 0 || loss === 1)) || !isInside(link),
    )
  );
}

/** True if the network between these nodes is reliable, and their clocks run at normal speed. */
export function isTimely(
  world: World,
  scenario: Scenario,
  among: readonly NodeId[] = Object.keys(world.nodes),
): boolean {
  return isReliable(world, scenario, among) && among.every((node) => world.nodes[node]!.clock.rate === 1);
}

/**
 * True if all of `group` hear each other, and no other running server can disturb them. A connected majority alone is
 * not enough: behind a one-way cut, another server can keep starting elections.
 */
export function isClosed(world: World, group: readonly NodeId[], running: readonly NodeId[]): boolean {
  return group.every((to) => running.every((from) => from === to || reaches(world, from, to) === group.includes(from)));
}
