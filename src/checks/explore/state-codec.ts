/**
 * States on their way from one worker to another. Each worker has ids of its own; the meaning of an id is sent with its
 * first use, and the receiver keeps a dictionary: from then on a number is enough.
 */
import type { Plain } from '#model/protocol.ts';
import { Lists } from './lists.ts';
import { withCapacity, type Column, type Field, type Pool } from './pool.ts';
import type { Space } from './space.ts';

/** States as one worker sends them: their words, in ids of the sender, and the meanings that were not sent before. */
export interface EncodedStates {
  readonly words: Int32Array;
  /** One after another: the number of the pool and the id there; of a list its length and its items too. Parts come before what they are parts of. */
  readonly news: Int32Array;
  /** What stands behind the ids of `news` that are no lists, in the same order. */
  readonly values: readonly Plain[];
}

/** One end of a line: packs for the other end, and unpacks what comes from there. Parcels must arrive in order, all of them. */
export class StateCodec {
  private readonly space: Space;
  private readonly numbers: Map<Pool, number>;
  /** By pool: a bit for each id that the other end knows. */
  private readonly sent: Int32Array[];
  /** By pool and the other end's id: the id here + 1; 0: not received yet. */
  private readonly received: Int32Array[];
  private news: Int32Array = new Int32Array(1024);
  private written = 0;
  private values: Plain[] = [];

  constructor(space: Space) {
    this.space = space;
    this.numbers = new Map(space.pools.map((pool, number) => [pool, number]));
    this.sent = space.pools.map(() => new Int32Array(16));
    this.received = space.pools.map(() => new Int32Array(16));
  }

  get bytes(): number {
    return [...this.sent, ...this.received].reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** `strings` becomes part of the result. */
  pack(words: Int32Array): EncodedStates {
    const { columns, width } = this.space;
    this.written = 0;
    this.values = [];
    columns.forEach((column, first) => {
      for (const { pool, shift, mask } of fieldsOf(column)) {
        const number = this.numbers.get(pool)!;
        for (let at = first; at < words.length; at += width) {
          const id = (words[at]! >>> shift) & mask;
          if (words[at]! >= 0 && !this.knows(number, id)) this.announce(pool, id);
        }
      }
    });
    return { words, news: this.news.slice(0, this.written), values: this.values };
  }

  /** The states in ids of this side. Negative numbers stand for nothing and stay. */
  unpack({ words, news, values }: EncodedStates): Int32Array {
    const { columns, width } = this.space;
    this.learn(news, values);
    const own = new Int32Array(words.length);
    columns.forEach((column, first) => {
      const fields = fieldsOf(column);
      for (let at = first; at < words.length; at += width)
        if (fields.length === 0 || words[at]! < 0) own[at] = words[at]!;
      for (const { pool, shift, mask } of fields) {
        const heard = this.received[this.numbers.get(pool)!]!;
        for (let at = first; at < words.length; at += width)
          if (words[at]! >= 0) own[at]! |= (heard[(words[at]! >>> shift) & mask]! - 1) << shift;
      }
    });
    return own;
  }

  /** Says what an id stands for, and before that of what it is made, unless it is known already. */
  private readonly announce = (pool: Pool, id: number): number => {
    const number = this.numbers.get(pool)!;
    if (this.knows(number, id)) return id;
    const sent = (this.sent[number] = withCapacity(this.sent[number]!, (id >> 5) + 1));
    sent[id >> 5]! |= 1 << (id & 31);
    if (pool instanceof Lists) {
      const length = pool.length(id);
      for (let i = 0; i < length; i++) pool.translated(pool.at(id, i), i, this.announce);
      this.write(number, id, length);
      for (let i = 0; i < length; i++) this.news[this.written++] = pool.at(id, i);
    } else {
      const packed = pool.pack!(id, this.announce);
      this.write(number, id, 0);
      this.values.push(packed);
    }
    return id;
  };

  /** Whether the other end knows it. */
  private knows(number: number, id: number): boolean {
    const sent = this.sent[number]!;
    return id >> 5 < sent.length && ((sent[id >> 5]! >> (id & 31)) & 1) !== 0;
  }

  private write(number: number, id: number, length: number): void {
    this.news = withCapacity(this.news, this.written + 3 + length);
    this.news[this.written++] = number;
    this.news[this.written++] = id;
    this.news[this.written++] = length;
  }

  private learn(news: Int32Array, values: readonly Plain[]): void {
    const { pools } = this.space;
    const part = (pool: Pool, id: number): number => this.received[this.numbers.get(pool)!]![id]! - 1;
    let value = 0;
    for (let at = 0; at < news.length;) {
      const number = news[at]!;
      const id = news[at + 1]!;
      const length = news[at + 2]!;
      at += 3;
      const pool = pools[number]!;
      if (pool instanceof Lists)
        for (let i = 0; i < length; i++) news[at + i] = pool.translated(news[at + i]!, i, part);
      const own = pool instanceof Lists ? pool.adopt(news, at, length) : pool.unpack!(values[value++]!, part);
      const heard = (this.received[number] = withCapacity(this.received[number]!, id + 1));
      heard[id] = own + 1;
      at += length;
    }
  }
}

/** The ids in a word: an id by itself takes all bits but the sign. */
function fieldsOf(column: Column): readonly Field[] {
  if (column === null) return [];
  return 'hash' in column ? [{ pool: column, shift: 0, mask: 0x7fff_ffff }] : column;
}
