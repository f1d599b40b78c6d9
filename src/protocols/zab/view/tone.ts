/** The tone for each server role. */
import type { Tone } from '#model/panels/panels.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';

const TONES = {
  LOOKING: 'seeking',
  LEADING: 'leading',
  STOPPED: 'idle',
  FOLLOWING: 'following',
  OBSERVING: 'learning',
} as const;

/** A learner that is not serving yet is hatched, and a serving observer is dotted. */
export function toneOf({ role, phase }: ServerState): Tone {
  const learns = role === 'FOLLOWING' || role === 'OBSERVING';
  return learns && phase !== 'BROADCAST' ? 'blocked' : TONES[role];
}
