/**
 * Successors of states of the next level, computed while a worker waits for the others to finish this one. They are added
 * to the table only when their state has its turn, so the order of the search does not change.
 */
import { withCapacity } from './pool.ts';
import type { Successors } from './space.ts';

/** Words that are kept at most: about a second of work. */
const MOST = 1 << 22;

export class Precomputed {
  /** The states from `first` to before `end` have been taken or skipped, by their index in the table. */
  first = 0;
  end = 0;
  /** By index - first: where its successors begin in `strings`; they end where those of the next begin. */
  private starts: Int32Array = new Int32Array(256);
  /** Of each successor its action, its verdict and its words. */
  private words: Int32Array = new Int32Array(1024);

  get bytes(): number {
    return this.starts.byteLength + this.words.byteLength;
  }

  /** With room left for the successors of one more state, so that the array need not double for them. */
  get isFull(): boolean {
    return this.starts[this.end - this.first]! > 0.95 * MOST;
  }

  /** Forgets all, and goes on at that index. */
  restart(first: number): void {
    this.first = this.end = first;
  }

  /** Those of the state at `end`. None for a state of another worker. */
  push({ count, width, words: from, actions, verdicts }: Successors): void {
    let at = this.starts[this.end - this.first]!;
    const words = (this.words = withCapacity(this.words, at + count * (width + 2)));
    for (let i = 0; i < count; i++) {
      words[at++] = actions[i]!;
      words[at++] = verdicts[i]!;
      for (let word = i * width; word < (i + 1) * width; word++) words[at++] = from[word]!;
    }
    this.starts = withCapacity(this.starts, ++this.end - this.first + 1);
    this.starts[this.end - this.first] = at;
  }

  /** Adds the successors of a state to `out`. False: they are not here. */
  copy(index: number, out: Successors): boolean {
    if (index < this.first || index >= this.end) return false;
    const { words, starts, first } = this;
    for (let at = starts[index - first]!; at < starts[index - first + 1]!;) {
      const place = out.add(words[at++]!, words[at++]);
      for (let word = 0; word < out.width; word++) out.words[place + word] = words[at++]!;
    }
    return true;
  }
}
