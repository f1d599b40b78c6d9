import { yieldToEventLoop } from '#hosts/event-loop.ts';

/** How long to work before yielding, in real ms. A frame lasts 16 ms. */
const SLICE_MS = 12;

/** Keeps the page responsive during long asynchronous work. Call and await the returned function after each step. */
export function slices(sliceMs: number = SLICE_MS): () => Promise<void> {
  let deadline = performance.now() + sliceMs;
  return async () => {
    if (performance.now() < deadline) return;
    await yieldToEventLoop();
    deadline = performance.now() + sliceMs;
  };
}
