import type { GoalStrings } from './types.ts';

export const en: GoalStrings = {
  notAGoal: (goal, known) => `'${goal}' is not a goal; begin with one of: ${known.join(', ')}`,
};
