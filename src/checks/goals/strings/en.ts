import type { GoalWords } from './types.ts';

export const en: GoalWords = {
  notAGoal: (goal, known) => `'${goal}' is not a goal; begin with one of: ${known.join(', ')}`,
};
