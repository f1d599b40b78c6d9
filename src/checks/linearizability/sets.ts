/** Interned sets of small numbers. Comparing two sets compares their ids, and adding a member is a table lookup. */
export class NumberSets {
  private readonly width: number;
  private readonly bits: bigint[] = [];
  private readonly members: Uint8Array[] = [];
  private readonly sizes: number[] = [];
  private readonly ids = new Map<bigint, number>();
  private readonly toggles = new Map<number, number>();

  /** Members must be below `width`. The empty set has the id 0. */
  constructor(width: number) {
    this.width = width;
    this.add(0n, new Uint8Array(width), 0);
  }

  has(set: number, member: number): boolean {
    return this.members[set]![member] === 1;
  }

  /** Adds the member if it is absent, and removes it if it is present. */
  toggled(set: number, member: number): number {
    const place = set * this.width + member;
    const known = this.toggles.get(place);
    if (known !== undefined) return known;
    const bits = this.bits[set]! ^ (1n << BigInt(member));
    const change = this.has(set, member) ? -1 : 1;
    const next =
      this.ids.get(bits) ??
      this.add(bits, this.members[set]!.with(member, Number(change > 0)), this.size(set) + change);
    this.toggles.set(place, next);
    return next;
  }

  get bytes(): number {
    return this.members.length * this.width;
  }

  size(set: number): number {
    return this.sizes[set]!;
  }

  /** True if all of `less` is in `more`. */
  covers(more: number, less: number): boolean {
    return less === more || less === 0 || (this.bits[less]! & this.bits[more]!) === this.bits[less];
  }

  private add(bits: bigint, members: Uint8Array, size: number): number {
    const id = this.bits.push(bits) - 1;
    this.members.push(members);
    this.sizes.push(size);
    this.ids.set(bits, id);
    return id;
  }
}
