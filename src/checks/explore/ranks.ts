/**
 * The order in which one worker would find the states of a level, for workers that each have a part of them. One worker
 * finds a state at its earliest origin: the rank of a parent in the level before, and which of its successors it is.
 * States that were found before the others joined have negative ranks there.
 */
import { withCapacity } from './pool.ts';

/** Stands for a state of another worker: in a queue, and in place of the number of a successor. */
export const ELSEWHERE = -1;

/** Origins as bits, in their order: for each rank from `least` on `stride` words, with a bit for each successor. */
export interface OriginSet {
  readonly least: number;
  readonly stride: number;
  readonly bits: Int32Array;
}

/**
 * The origins of the states that a worker has found or received in this level, by their index in its table. Each long loop
 * is a function: it runs once a level, and the engine compiles it without knowing what follows it.
 */
export class Origins {
  /** States before this one are of earlier levels. */
  private start = 0;
  /** Rank of the parent and number of the successor, in pairs. */
  private pairs: Int32Array = new Int32Array(1024);
  /** Bounds of what was set in this level. */
  private least = 0;
  private greatest = 0;
  private lastSuccessor = 0;

  get bytes(): number {
    return this.pairs.byteLength;
  }

  get first(): number {
    return this.start;
  }

  /** Another level, of the states from this index on. */
  begin(first: number): void {
    this.start = first;
    this.least = this.greatest = this.lastSuccessor = 0;
  }

  set(index: number, rank: number, successor: number): void {
    const at = 2 * (index - this.start);
    this.pairs = withCapacity(this.pairs, at + 2);
    this.pairs[at] = rank;
    this.pairs[at + 1] = successor;
    this.least = Math.min(this.least, rank);
    this.greatest = Math.max(this.greatest, rank);
    this.lastSuccessor = Math.max(this.lastSuccessor, successor);
  }

  /** Of a state that is known: whether this origin comes before its own. A parent has one worker, who goes in order. */
  isEarlier(index: number, rank: number): boolean {
    return index >= this.start && rank < this.pairs[2 * (index - this.start)]!;
  }

  /** Those of this worker's states before the index `end`. */
  toSet(end: number): OriginSet {
    const set = emptySet(this.least, this.greatest + 1, (this.lastSuccessor >> 5) + 1);
    mark(this.pairs.subarray(0, 2 * (end - this.start)), set);
    return set;
  }

  /** A whole level by rank: the index of each state of this worker before `end`, else ELSEWHERE. `sets`: of all workers. */
  queue(end: number, sets: readonly OriginSet[]): Int32Array {
    const all = emptySet(
      Math.min(...sets.map(({ least }) => least)),
      Math.max(...sets.map(({ least, stride, bits }) => least + bits.length / stride)),
      Math.max(...sets.map(({ stride }) => stride)),
    );
    for (const set of sets) unite(all, set);
    const before = bitsBefore(all.bits);
    const queue = new Int32Array(before.at(-1)!).fill(ELSEWHERE);
    enqueue(this.pairs.subarray(0, 2 * (end - this.start)), this.start, all, before, queue);
    return queue;
  }
}

function emptySet(least: number, end: number, stride: number): OriginSet {
  return { least, stride, bits: new Int32Array((end - least) * stride) };
}

function mark(pairs: Int32Array, { least, stride, bits }: OriginSet): void {
  for (let at = 0; at < pairs.length; at += 2) {
    const successor = pairs[at + 1]!;
    if (successor !== ELSEWHERE) bits[(pairs[at]! - least) * stride + (successor >> 5)]! |= 1 << (successor & 31);
  }
}

function unite(all: OriginSet, { least, stride, bits }: OriginSet): void {
  for (let from = 0, to = (least - all.least) * all.stride; from < bits.length; from += stride, to += all.stride)
    for (let word = 0; word < stride; word++) all.bits[to + word]! |= bits[from + word]!;
}

/** By word: how many bits are set in earlier ones. The last is the number of all. */
function bitsBefore(bits: Int32Array): Int32Array {
  const before = new Int32Array(bits.length + 1);
  for (let word = 0; word < bits.length; word++) before[word + 1] = before[word]! + popCount(bits[word]!);
  return before;
}

/** The rank of a state is the number of origins before its own. */
function enqueue(pairs: Int32Array, first: number, all: OriginSet, before: Int32Array, queue: Int32Array): void {
  const { least, stride, bits } = all;
  for (let at = 0; at < pairs.length; at += 2) {
    const successor = pairs[at + 1]!;
    if (successor === ELSEWHERE) continue;
    const word = (pairs[at]! - least) * stride + (successor >> 5);
    queue[before[word]! + popCount(bits[word]! & ~(-1 << (successor & 31)))] = first + (at >> 1);
  }
}

function popCount(word: number): number {
  let count = 0;
  for (let rest = word; rest !== 0; rest &= rest - 1) count++;
  return count;
}
