/** Compares the names and counts in sentences about a ring with what its stage and grid draw. */
import type { NodeId } from '#model/protocol.ts';
import type { CopyState, KeyColumn, ServerRing } from '#model/panels/server-ring.ts';

type Nodes = readonly NodeId[];
type Claim = readonly [pattern: RegExp, isTrue: (ring: ServerRing, ...parts: string[]) => boolean];

/** The cells that a reader takes for a live copy. */
const LIVE: readonly CopyState[] = ['stored', 'moved', 'conflict'];

const namesIn = (text: string): Nodes => text.match(/\bn\d\b/g) ?? [];
const countIn = (text: string): number => Number(/(\d) (?:other )?servers/.exec(text)?.[1] ?? namesIn(text).length);
const membersOf = ({ seats }: ServerRing): Nodes => seats.filter(({ isMember }) => isMember).map(({ node }) => node);
const columnOf = ({ columns }: ServerRing, key: string): KeyColumn => columns.find((one) => one.key === key)!;

function rowsWith(ring: ServerRing, key: string, states: readonly CopyState[]): Nodes {
  const { cells } = columnOf(ring, key);
  return ring.rows.filter((node) => node in cells && states.includes(cells[node]!.state)).toSorted();
}

const liveCounts = (ring: ServerRing): readonly number[] =>
  ring.columns.map(({ key }) => rowsWith(ring, key, LIVE).length);

const CLAIMS = {
  name: [/\b(n\d)\b/g, ({ seats }, name) => seats.some(({ node, isOffstage }) => node === name && !isOffstage)],
  servers: [/(\d) (?:other )?servers/g, (ring, count) => Number(count) <= membersOf(ring).length],
  sides: [
    /separating (.+?) from (.+?)\./g,
    (ring, ...sides) => {
      const spares = sides.flatMap(namesIn).filter((node) => !membersOf(ring).includes(node));
      return countIn(sides[0]!) + countIn(sides[1]!) - spares.length <= membersOf(ring).length;
    },
  ],
  // If all members accepted writes, the sentence would not list them.
  writers: [
    /writes to \w+ through ([^.]+) can succeed, because/g,
    (ring, nodes) => countIn(nodes) < membersOf(ring).length,
  ],
  holders: [
    /(\w+) = \w+ (?:is on (?:all \d replicas: |both replicas: |its only replica, )?|has \d live cop\w+, on )(n\d(?:(?:, | and )n\d)*)/g,
    (ring, key, nodes) => namesIn(nodes).join() === rowsWith(ring, key, LIVE).join(),
  ],
  copies: [
    /(\w+) = \w+ (?:is on all|has) (\d) /g,
    (ring, key, count) => rowsWith(ring, key, LIVE).length === Number(count),
  ],
  disks: [
    /(\w+) = \w+ [^.]*still on the disks? of (n\d(?:(?:, | and )n\d)*)/g,
    (ring, key, nodes) => namesIn(nodes).every((node) => rowsWith(ring, key, ['down', 'paused']).includes(node)),
  ],
  shortage: [
    /(\d+) of (\d+) keys ha\w+ (?:only (\d)|no live copy)/g,
    (ring, keys, all, copies = '0') =>
      ring.columns.length === Number(all) &&
      liveCounts(ring).filter((count) => count === Number(copies)).length === Number(keys),
  ],
  scarce: [
    /[Tt]he key (\w+) has (?:only (\d)|no live copy)/g,
    (ring, key, copies = '0') => rowsWith(ring, key, LIVE).length === Number(copies),
  ],
  complete: [/Every key has (?:its|only) (\d)/g, (ring, count) => Math.min(...liveCounts(ring)) === Number(count)],
  // A version that is only in a hint, or on a stopped server, has that mark instead.
  conflict: [
    /(\w+) = \w+ conflict\b/g,
    (ring, key) => rowsWith(ring, key, ['stored', 'moved']).length === 0 && isEveryLiveCopyDrawn(ring, key),
  ],
  hint: [/(n\d) keeps a hint/g, ({ columns }, node) => columns.some(({ cells }) => cells[node]?.home !== undefined)],
} satisfies { readonly [kind: string]: Claim };

export const CLAIM_KINDS: readonly string[] = Object.keys(CLAIMS);

export interface CheckedClaim {
  readonly kind: string;
  readonly text: string;
  readonly isTrue: boolean;
}

export function checkClaims(ring: ServerRing, text: string): readonly CheckedClaim[] {
  return Object.entries<Claim>(CLAIMS).flatMap(([kind, [pattern, isTrue]]) =>
    Array.from(text.matchAll(pattern), ([, ...parts]) => ({ kind, text, isTrue: isTrue(ring, ...parts) })),
  );
}

/** Whether the number below a column is that of its live cells. */
export function isEveryLiveCopyDrawn(ring: ServerRing, key: string): boolean {
  return rowsWith(ring, key, LIVE).length === columnOf(ring, key).live;
}
