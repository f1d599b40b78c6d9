/** Measures how fast a count grows, over about the last second of work. */
export class Rate {
  private readonly seen: { readonly count: number; readonly at: number }[] = [{ count: 0, at: 0 }];

  /** Records the count after `at` milliseconds of work, and returns the rate per second. */
  at(count: number, at: number): number {
    this.seen.push({ count, at });
    while (this.seen.length > 2 && at - this.seen[1]!.at >= WINDOW_MS) this.seen.shift();
    const first = this.seen[0]!;
    return at === first.at ? 0 : ((count - first.count) / (at - first.at)) * 1000;
  }
}

/** The averaging window, in real ms. */
const WINDOW_MS = 1_000;
