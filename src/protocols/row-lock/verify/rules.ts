/** The rules of the database lock that a scenario can switch off, with the properties that guard them. */
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import type { LockProperty } from '#protocols/shared/locks/verify/observed.ts';
import { KLEPPMANN } from '#protocols/shared/locks/node/notes.ts';
import { DYNAMODB, KUBERNETES, POSTGRESQL, type RowRule } from '#protocols/row-lock/node/notes.ts';

const RULES: RuleTable<RowRule, LockProperty> = {
  'conditional-take': guarded(DYNAMODB, 'OneHolder'),
  'token-rises': guarded(KLEPPMANN, 'TokensRise'),
  'renew-own-term': guarded(DYNAMODB, 'EndsRightly', 'TokensRise'),
  'relative-lease': guarded(KUBERNETES, 'EndsRightly', 'BeliefInside'),
  'release-own': guarded(DYNAMODB, 'EndsRightly'),
  'same-transaction': guarded(POSTGRESQL, 'NoStaleWrite', 'NoLostUpdate'),
};

export const ROW_RULES = rulesIn(RULES);
