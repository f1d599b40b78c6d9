/** Runs a generator to completion and returns its result. */
export function runToEnd<T>(work: Iterator<unknown, T>): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}

/** Passes on the pauses of `work`, and abandons it at the first one at which `mustStop` holds. It then returns undefined. */
export function* until<Pause, T>(
  mustStop: (() => boolean) | undefined,
  work: Iterator<Pause, T>,
): Generator<Pause, T | undefined> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done === true) return next.value;
    if (mustStop?.() === true) return undefined;
    yield next.value;
  }
}
