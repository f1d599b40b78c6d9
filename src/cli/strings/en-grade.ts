export const gradeEnglish = {
  list: 'a file of links',
  oneAssignment: 'use only one of --exercise, --challenge and --lesson',
  noLinks: 'found no link to a run or an exercise; copy each link in full, including the part after #',
  unclosedQuote: (line: number) =>
    `line ${line}: a cell begins with a quotation mark that is never closed; close or remove it`,
  noExercise: 'this link contains a run but no exercise; to create one, choose Share and then As an exercise',
  severalLinks: 'found several different links; give only your own link to the exercise',
  noLesson: (typed: string, meant: string | null, known: readonly string[]) =>
    `unknown lesson '${typed}'; ${meant === null ? `use one of: ${known.join(', ')}` : `did you mean ${meant}?`}`,
  unchecked:
    'each link was graded against the exercise that it contains; pass your own link with --exercise to detect changes',
  columns: ['line', 'name', 'assignment', 'result', 'details'],
  challenge: (name: string) => `challenge ${name}`,
  lesson: (name: string) => `lesson ${name}`,
  answers: {
    right: () => 'right answer',
    wrong: (chosen: string) => `wrong answer (${chosen})`,
    none: () => 'no answer',
  },
  solved: (actions: number | null) =>
    `goal reached${actions === null ? '' : ` with ${actions} ${actions === 1 ? 'action' : 'actions'}`}`,
  unsolved: 'goal not reached',
  unread: (line: number, parts: readonly string[]) =>
    `line ${line}: part of the link could not be read (${parts.join(', ')}); check that it was copied in full`,
  noLink: 'no link to a run in this row',
  noRun: 'the link only opens the assignment and contains no work',
  noAssignment: 'the link is truncated or does not name an assignment; try --exercise, --challenge or --lesson',
  belongsTo: (assignment: string) => `the link belongs to the ${assignment}`,
  otherGoal: (goal: string) => `the link has a different goal: '${goal}'`,
  otherOptions: 'the link has different answer options',
  otherStart: 'the link starts from a different run',
};
