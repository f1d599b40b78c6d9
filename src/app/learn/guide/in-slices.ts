/** How long to work before yielding, in real ms. A frame lasts 16 ms. */
const SLICE_MS = 12;

/** Runs a generator in slices and resolves with its result. */
export function resultInSlices<T>(work: Generator<undefined, T>): Promise<T> {
  return new Promise((resolve) => workInSlices(work, () => true, resolve));
}

/**
 * Runs a generator in slices, so that the page stays responsive. Short work finishes synchronously. The work is
 * abandoned if `wanted` returns false.
 */
export function workInSlices<T>(work: Generator<undefined, T>, wanted: () => boolean, done: (result: T) => void): void {
  const goOn = (): void => {
    const deadline = performance.now() + SLICE_MS;
    while (wanted()) {
      const step = work.next();
      if (step.done === true) return done(step.value);
      if (performance.now() > deadline) return void setTimeout(goOn, 0);
    }
  };
  goOn();
}
