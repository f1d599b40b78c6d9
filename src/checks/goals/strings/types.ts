export interface GoalStrings {
  /** `goal`: what was read. */
  readonly notAGoal: (goal: string, known: readonly string[]) => string;
}
