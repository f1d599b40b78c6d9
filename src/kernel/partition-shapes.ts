/** Jepsen's named partition shapes, as choices. */
import type { ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import { linksBetween } from './partitions.ts';

/** A minority and a majority, in the order given. */
export function halves(servers: readonly NodeId[]): ChoiceOf<'partition'> {
  const middle = Math.floor(servers.length / 2);
  return { type: 'partition', groups: [servers.slice(0, middle), servers.slice(middle)] };
}

/** Two halves that cannot reach each other, and one node in the middle that reaches all. */
export function bridge(servers: readonly NodeId[]): ChoiceOf<'cut'> {
  const middle = Math.floor(servers.length / 2);
  const left = servers.slice(0, middle);
  const right = servers.slice(middle + 1);
  return { type: 'cut', links: linksBetween([left, right]) };
}

/**
 * Arranges the servers in a ring and connects each to its nearest neighbours, so that every node reaches a different
 * majority.
 */
export function majoritiesRing(servers: readonly NodeId[]): ChoiceOf<'cut'> {
  const n = servers.length;
  const reach = Math.ceil(Math.floor(n / 2) / 2);
  const links = servers.flatMap((from, i) =>
    servers.flatMap((to, j) => {
      const distance = Math.min((i - j + n) % n, (j - i + n) % n);
      return i !== j && distance > reach ? [linkId(from, to)] : [];
    }),
  );
  return { type: 'cut', links };
}
