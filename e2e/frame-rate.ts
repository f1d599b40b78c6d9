/**
 * An init script that slows the page's animation loops to about 20 frames per second. Without a GPU, drawing a running
 * cluster 60 times per second takes a whole core. The lab advances by elapsed time, so runs keep their speed.
 *
 * A loop is a chain of callbacks that each request the next frame before they return. Other requests are not delayed:
 * a redraw, a change of focus, or a test that awaits one frame after another.
 */
export function slowAnimationLoops(): void {
  const DELAY_MS = 35;
  /** Waiting for two frames is a common way to wait for layout, and is not a loop. */
  const LONGEST_WAIT_FRAMES = 2;
  const request = window.requestAnimationFrame.bind(window);
  const pending = new Set<number>();
  let lastId = 0;
  /** The position of the running callback in its chain; 0 outside of callbacks. */
  let position = 0;
  /** At higher speeds a run depends on frames, because each frame simulates for a limited time. */
  const inSlowMotion = (): boolean => 'lab' in window && window.lab.store.getState().speed < 1;

  window.requestAnimationFrame = (callback) => {
    const [id, next] = [++lastId, position + 1];
    const run = (now: number): void => {
      if (!pending.delete(id)) return;
      position = next;
      try {
        callback(now);
      } finally {
        position = 0;
      }
    };
    pending.add(id);
    if (next > LONGEST_WAIT_FRAMES && inSlowMotion()) setTimeout(() => request(run), DELAY_MS);
    else request(run);
    return id;
  };
  window.cancelAnimationFrame = (id) => void pending.delete(id);
}
