export const en = {
  notAGoal: (goal: string, known: readonly string[]) =>
    `'${goal}' is not a goal; begin with one of: ${known.join(', ')}`,
};
