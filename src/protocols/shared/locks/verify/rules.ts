/** The rules of the application and of the protected resource, which every lock service has in addition to its own. */
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import {
  KLEPPMANN,
  OPTIMISTIC,
  SANFILIPPO,
  type ResourceRule,
  type SharedRule,
} from '#protocols/shared/locks/node/notes.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';
import type { LockProperty } from './observed.ts';

const RULES: RuleTable<SharedRule, LockProperty> = {
  'stop-when-lost': guarded(KLEPPMANN, 'StopsWhenLost', 'BeliefInside'),
  'fence-writes': guarded(`${KLEPPMANN}; Chubby paper §2.4`, 'NoStaleWrite', 'NoLostUpdate'),
  'fence-reads': guarded(KLEPPMANN, 'NoLostUpdate', 'NoStaleWrite'),
  'persist-highest': guarded(KLEPPMANN, 'NoStaleWrite', 'NoLostUpdate'),
  'owner-check': guarded(SANFILIPPO, 'NoLostUpdate'),
  'version-check': guarded(OPTIMISTIC, 'NoLostUpdate'),
};

/** The value of the setting `protection` under which each rule applies. */
export const PROTECTION_OF: { readonly [rule in ResourceRule]: Protection } = {
  'fence-writes': 'token',
  'fence-reads': 'token',
  'persist-highest': 'token',
  'owner-check': 'owner',
  'version-check': 'version',
};

export function sharedRules(tokens: boolean) {
  return rulesIn(RULES).filter(({ id }) => tokens || id === 'stop-when-lost' || PROTECTION_OF[id] !== 'token');
}

/** Returns the protection that one of these rules belongs to, or undefined if none of them is a resource rule. */
export function protectionFor(off: readonly string[]): Protection | undefined {
  return Object.entries(PROTECTION_OF).find(([rule]) => off.includes(rule))?.[1];
}
