/** Attached programs are shown in real time, unlike simulated servers, which are slowed down. */
import type { Lab } from '#app/lab.ts';

/** The timeline's scale, in pixels per ms. */
const SCALE = 0.25;

export function showInRealTime(lab: Lab): void {
  lab.setSpeed(1);
  const { time } = lab.store.getState();
  lab.timeline.setState(({ viewport }) => ({
    viewport: { ...viewport, scale: SCALE, start: Math.max(0, time - (0.8 * viewport.extent) / SCALE) },
  }));
}
