/** Marks what happened to each key, so that its dot can show it. */
import { liveHolders, type Copies } from '#placement/copies.ts';
import { movedKeys } from '#placement/measures.ts';

export const MARK = { none: 0, moved: 1, lostCopy: 2, lostMajority: 3 } as const;

export function markMoves(before: Copies, after: Copies): Uint8Array {
  const marks = new Uint8Array(after.owners.length);
  for (const key of movedKeys(before.homes, after.homes)) marks[key] = MARK.moved;
  return marks;
}

export function markLoss(copies: Copies): Uint8Array {
  return new Uint8Array(copies.owners.length).map((_, key) => {
    const live = liveHolders(copies, key).length;
    if (live === copies.width) return MARK.none;
    return 2 * live > copies.width ? MARK.lostCopy : MARK.lostMajority;
  });
}
