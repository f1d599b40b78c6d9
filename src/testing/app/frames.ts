/** Plays a lab in Node with a fake clock. Call `stubFrames` before each test, and `vi.unstubAllGlobals` after it. */
import { vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { idleLab, settled } from './idle-lab.ts';

export const FRAME_MS = 100;

let now = 0;
let requests: ((time: number) => void)[] = [];

export function stubFrames(): void {
  requests = [];
  vi.stubGlobal('requestAnimationFrame', (draw: (time: number) => void) => requests.push(draw));
}

/** Opens a subject's first story. */
export async function openStory(plugin: ProtocolPlugin): Promise<Lab> {
  const preset = openingScenario(plugin);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  lab.setPreferences({ motion: 'full' });
  return lab;
}

/** Draws frames until playback stops, the time is up or `afterFrame` returns true. Returns the real ms that passed. */
export async function playFrames(lab: Lab, mostMs: number, afterFrame?: () => unknown): Promise<number> {
  let spent = 0;
  while (spent < mostMs && lab.store.getState().status === 'playing') {
    now += FRAME_MS;
    spent += FRAME_MS;
    for (const draw of requests.splice(0)) draw(now);
    await settled(lab);
    await settled(lab); // A frame that ends a round queues what follows it.
    if (afterFrame?.() === true) break;
  }
  return spent;
}
