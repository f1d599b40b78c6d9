/**
 * Detects faults and other interventions from outside the protocol. Liveness is guaranteed only some time after the
 * last one.
 */
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Moment, World } from '#model/world.ts';

/** True for a fault, a repair, a new server or a torn step; false for normal events, backups and client requests. */
export function isInterference(choice: Choice | null): boolean {
  if (choice === null || choice.type === 'skip' || choice.type === 'audit' || choice.type === 'backup') return false;
  if (choice.type === 'server') return true;
  const category = CATEGORY[choice.type];
  return category === 'fault' || category === 'repair' || ('cut' in choice && choice.cut !== undefined);
}

/**
 * True if the event tampers with messages in flight or fires a timer early. Changes to links are visible in the world
 * instead.
 */
export function changesTiming(moment: Moment, was: World): boolean {
  const { choice } = moment;
  if (choice === null) return false;
  return choice.type === 'releaseLink' || ('packet' in choice && choice.type !== 'deliver') || firesEarly(moment, was);
}

export function firesEarly({ choice, world }: Moment, was: World): boolean {
  return choice?.type === 'fire' && (was.nodes[choice.node]?.timers[choice.timer]?.due ?? 0) > world.now;
}
