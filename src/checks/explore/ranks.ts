/**
 * The order in which one worker would find the states of a level, for workers that each have a part of them. One worker
 * finds a state at its earliest origin: the rank of a parent in the level before, and which of its successors it is.
 * States that were found before the others joined have negative ranks there.
 */
import { withCapacity } from './pool.ts';

/** The origins of the states that a worker has found or received in this level, by their index in its table. */
export class Origins {
  /** States before this one are of earlier levels. */
  first = 0;
  /** Rank of the parent and number of the successor, in pairs. */
  private pairs: Int32Array = new Int32Array(1024);

  get bytes(): number {
    return this.pairs.byteLength;
  }

  set(index: number, rank: number, successor: number): void {
    const at = 2 * (index - this.first);
    this.pairs = withCapacity(this.pairs, at + 2);
    this.pairs[at] = rank;
    this.pairs[at + 1] = successor;
  }

  /** Of a state that is known: whether this origin comes before its own. A parent has one worker, who goes in order. */
  isEarlier(index: number, rank: number): boolean {
    return index >= this.first && rank < this.pairs[2 * (index - this.first)]!;
  }

  /** The pairs of these states. */
  of(indices: Int32Array): Int32Array {
    const { pairs, first } = this;
    const chosen = new Int32Array(2 * indices.length);
    for (let i = 0; i < indices.length; i++) {
      const at = 2 * (indices[i]! - first);
      chosen[2 * i] = pairs[at]!;
      chosen[2 * i + 1] = pairs[at + 1]!;
    }
    return chosen;
  }
}

/** Stands in a queue for a state of another worker. */
export const ELSEWHERE = -1;

/**
 * A whole level by rank: the index of each state of this worker, else ELSEWHERE. `own`, `others`: pairs of `Origins`.
 * Each long loop is a function: it runs once a level, and the engine compiles it without knowing what follows it.
 */
export function queueOf(indices: Int32Array, own: Int32Array, others: readonly Int32Array[]): Int32Array {
  const all = [own, ...others];
  const least = Math.min(...all.map(leastRank));
  // By the rank of a parent, from the least on: how many states have an earlier one. The last is the number of all.
  const starts = new Int32Array(Math.max(...all.map(greatestRank)) - least + 2);
  for (const pairs of all) countByParent(pairs, least, starts);
  accumulate(starts);
  const successors = new Int32Array(starts.at(-1)!);
  const free = starts.slice();
  for (const pairs of all) sortByParent(pairs, least, free, successors);
  const queue = new Int32Array(successors.length).fill(ELSEWHERE);
  for (let i = 0; i < indices.length; i++)
    queue[rankOf(own[2 * i]! - least, own[2 * i + 1]!, starts, successors)] = indices[i]!;
  return queue;
}

function leastRank(pairs: Int32Array): number {
  let least = 0;
  for (let at = 0; at < pairs.length; at += 2) least = Math.min(least, pairs[at]!);
  return least;
}

function greatestRank(pairs: Int32Array): number {
  let greatest = 0;
  for (let at = 0; at < pairs.length; at += 2) greatest = Math.max(greatest, pairs[at]!);
  return greatest;
}

function countByParent(pairs: Int32Array, least: number, starts: Int32Array): void {
  for (let at = 0; at < pairs.length; at += 2) starts[pairs[at]! - least + 1]!++;
}

function accumulate(counts: Int32Array): void {
  for (let at = 1; at < counts.length; at++) counts[at]! += counts[at - 1]!;
}

function sortByParent(pairs: Int32Array, least: number, free: Int32Array, successors: Int32Array): void {
  for (let at = 0; at < pairs.length; at += 2) successors[free[pairs[at]! - least]!++] = pairs[at + 1]!;
}

/** Behind the states of earlier parents, and the earlier successors of its own. */
function rankOf(parent: number, successor: number, starts: Int32Array, successors: Int32Array): number {
  let rank = starts[parent]!;
  for (let sibling = rank; sibling < starts[parent + 1]!; sibling++) if (successors[sibling]! < successor) rank++;
  return rank;
}
