/** Keeps a step within `LIMITS.effects` when it concerns hundreds of locks or requests. */
import type { Env, Protocol, Step } from '#model/protocol.ts';
import { LIMITS } from '#model/world.ts';
import { lacks, LOCK_CORRECTIONS } from './corrections.ts';

export const stepLimit = (env: Env, most: number): number => (lacks(env, 'lock-steps-bounded') ? Infinity : most);

/** A session loses all its locks in one step, with a note for each. The notes that do not fit are left out. */
export function withBoundedSteps<S extends { readonly env: Env }, M, D>(
  protocol: Protocol<S, M, D>,
): Protocol<S, M, D> {
  return {
    ...protocol,
    corrections: { ...protocol.corrections, ...LOCK_CORRECTIONS },
    boot: (env, disk, clock) => trimNotes(protocol.boot(env, disk, clock)),
    step: (state, input) => trimNotes(protocol.step(state, input)),
  };
}

function trimNotes<S extends { readonly env: Env }, M, D>(step: Step<S, M, D>): Step<S, M, D> {
  const [state, effects] = step;
  const excess = effects.length - stepLimit(state.env, LIMITS.effects);
  if (excess <= 0) return step;
  const omitted = new Set<unknown>(effects.filter(({ type }) => type === 'note').slice(-excess));
  return [state, effects.filter((effect) => !omitted.has(effect))];
}
