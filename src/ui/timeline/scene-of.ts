/** What the painters need for one frame, be it on the page or in a saved picture. */
import { guaranteeOf } from '#app/run/branch.ts';
import type { LabState } from '#app/state.ts';
import { promiseWords } from '#app/verdicts/verdict.ts';
import { windowOf, type Scene, type Sheet } from './scene.ts';
import type { Tracks } from './tracks.ts';

/** More arrows than this in the window are drawn as density. */
const CROWD = 1_400;

type Options = Pick<Scene, 'words' | 'matches' | 'hideHeartbeats' | 'order' | 'markers'>;

export function sceneOf(sheet: Sheet, state: LabState, tracks: Tracks, options: Options): Scene {
  const catalogue = state.exhibit.words[state.language];
  const newest = state.branch.moments[Math.max(0, tracks.length - 1)]!.world.now;
  const atHead = state.cursor >= tracks.length - 1;
  return {
    ...sheet,
    ...options,
    tracks,
    state,
    head: atHead ? Math.max(newest, state.time) : newest,
    epochWord: catalogue.epoch,
    epochText: (epoch) => catalogue.epochText(epoch),
    slotText: (slot) => catalogue.slotText?.(slot) ?? String(slot),
    lawTitle: (law) =>
      law === null
        ? promiseWords(state.language, guaranteeOf(state.branch)).title
        : (catalogue.laws[law]?.title ?? law),
    dense: tracks.arrows.count(...windowOf(sheet)) > CROWD,
  };
}
