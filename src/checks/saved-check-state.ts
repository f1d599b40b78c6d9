/** Passes the state of the property checks between threads. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { caseTestOf } from './relevance.ts';
import { askedOf, type BrokenAssumption, type CheckState } from './properties.ts';

/** A `CheckState` without its functions, so that it can be sent to another thread. */
export interface SavedCheckState extends Omit<CheckState, 'broken' | 'untried' | 'asked'> {
  readonly untried: readonly string[];
  readonly broken: readonly Omit<BrokenAssumption, 'assumption'>[];
}

export function saveCheckState({ broken, untried, asked: _asked, ...rest }: CheckState): SavedCheckState {
  return {
    ...rest,
    broken: broken.map(({ assumption: _assumption, ...saved }) => saved),
    untried: untried.map(({ name }) => name),
  };
}

export function restoreCheckState(plugin: ProtocolPlugin, saved: SavedCheckState): CheckState {
  const assumptions = plugin.assumptions ?? [];
  const settled = new Set([...saved.violated, ...saved.sighted].map(({ property }) => property));
  const open = plugin.properties.filter(({ name }) => !settled.has(name));
  return {
    ...saved,
    broken: saved.broken.map((one) => ({
      ...one,
      assumption: assumptions.find(({ kind }) => kind === one.exemption.kind)!,
    })),
    untried: plugin.properties.filter(({ name }) => saved.untried.includes(name)).map(caseTestOf),
    asked: askedOf(open, saved.observed),
  };
}
