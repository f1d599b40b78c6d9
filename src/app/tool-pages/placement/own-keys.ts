/** The keys that the user has typed or pasted, which are kept while other keys are on screen. */
import { readKeyList, writeKey } from '#placement/key-list.ts';
import type { KeyPlan } from '#placement/lab/keys.ts';
import { PLAN_LIMITS } from '#placement/lab/plan.ts';
import { changePlan, placement, type OwnKeys, type PlacementState } from './placement-store.ts';

const FIRST_KEYS = ['user:1', 'user:2', 'user:3'];

/** Returns null for generated keys and for those of an exercise. */
export function ownKeysIn(keys: KeyPlan): readonly string[] | null {
  return keys.kind === 'pasted' && keys.ring === undefined ? keys.keys : null;
}

/** The own keys on screen, or else the last ones. */
export function latestOwnKeys({ plan, ownKeys }: Pick<PlacementState, 'plan' | 'ownKeys'>): OwnKeys | null {
  const keys = ownKeysIn(plan.keys);
  return keys === null || keys === ownKeys?.keys ? ownKeys : { keys, text: keys.map(writeKey).join('\n') };
}

/** While the text has no key, the plan keeps the previous ones. */
export function enterKeys(text: string): void {
  const typed = readKeyList(text).slice(0, PLAN_LIMITS.keys);
  const keys = typed.length > 0 ? typed : (latestOwnKeys(placement.getState())?.keys ?? FIRST_KEYS);
  placement.setState({ ownKeys: { keys, text } });
  changePlan({ keys: { kind: 'pasted', keys } });
}

/** Call this before other keys replace those on screen, so that `showOwnKeys` can bring them back. */
export function keepOwnKeys(): void {
  placement.setState((state) => ({ ownKeys: latestOwnKeys(state) }));
}

export function showOwnKeys(): void {
  changePlan({ keys: { kind: 'pasted', keys: latestOwnKeys(placement.getState())?.keys ?? FIRST_KEYS } });
}
