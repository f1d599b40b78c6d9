/**
 * The picture with which a scenario opens. Its id lists its panels, as in `panels.logs.costs`, so that a link shows the
 * same ones even if a later release gives the scenario others.
 */
import type { RunState } from '#app/run/run-state.ts';

const PREFIX = 'panels.';

/** Returns null for the main picture. A variant, such as one with a rule switched on, has the picture of its original. */
export function scenarioPictureOf({ plugin, original }: Pick<RunState, 'plugin' | 'original'>): string | null {
  const panels = plugin.scenarios.find(({ id }) => id === original.scenarioId)?.panels;
  return panels === undefined ? null : PREFIX + panels.join('.');
}

/** The panels that a picture's id lists. The ids of a subject's own pictures list none. */
export function panelIdsIn(picture: string | null): readonly string[] {
  return picture?.startsWith(PREFIX) ? [...new Set(picture.slice(PREFIX.length).split('.'))] : [];
}
