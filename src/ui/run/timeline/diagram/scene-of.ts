/** Builds the scene that the painters need for one frame, on the page or in a saved picture. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { guaranteeOf } from '#app/run/branch.ts';
import type { LabState } from '#app/state.ts';
import { promiseStrings } from '#app/narration/verdicts/verdict-details.ts';
import type { Scene } from './scene.ts';
import type { Tracks } from '#app/play/tracks/tracks.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { windowOf, type Sheet } from '#ui/shared/drawing/sheet.ts';

/** With more arrows than this in the window, event density is drawn instead. */
const CROWD = 1_400;

type Options = Pick<Scene, 'strings' | 'matches' | 'hideHeartbeats' | 'order' | 'markers'>;

export function sceneOf(sheet: Sheet, state: LabState, tracks: Tracks, options: Options): Scene {
  const protocolStrings = state.plugin.strings[state.language];
  const newest = state.branch.moments[Math.max(0, tracks.length - 1)]!.world.now;
  const atHead = state.cursor >= tracks.length - 1;
  return {
    ...sheet,
    ...options,
    tracks,
    state,
    head: atHead ? Math.max(newest, state.time) : newest,
    epochWord: protocolStrings.epoch,
    leaderLabel: protocolStrings.leaderLabel,
    epochText: (epoch) => protocolStrings.epochText(epoch),
    epochColour: tracks.view.coloursMeanServers === true ? () => 'var(--ink-faint)' : epochColour,
    slotText: (slot) => protocolStrings.slotText?.(slot) ?? String(slot),
    propertyTitle: (property) =>
      property === null
        ? promiseStrings(state.language, guaranteeOf(state.branch)).title
        : propertyTitle(state.branch.plugin, state.language, property),
    dense: tracks.arrows.count(...windowOf(sheet)) > CROWD,
  };
}
