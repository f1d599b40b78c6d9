/** What `lab grade` says. */

export interface GradeStrings {
  readonly list: string;
  readonly oneAssignment: string;
  readonly noLinks: string;
  readonly noExercise: string;
  readonly noLesson: (typed: string, meant: string | null, known: readonly string[]) => string;
  readonly unchecked: string;
  readonly columns: readonly string[];
  readonly challenge: (name: string) => string;
  readonly lesson: (name: string) => string;
  readonly answers: Readonly<Record<'right' | 'wrong' | 'none', (chosen: string) => string>>;
  readonly solved: (actions: number | null) => string;
  readonly unsolved: string;
  readonly noLink: string;
  readonly noRun: string;
  readonly noAssignment: string;
  readonly belongsTo: (assignment: string) => string;
  readonly otherGoal: (goal: string) => string;
  readonly otherOptions: string;
  readonly otherStart: string;
}
