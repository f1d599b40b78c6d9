export const gradeEnglish = {
  list: 'a file of links',
  oneAssignment: 'use only one of --exercise, --challenge and --lesson',
  noLinks: 'no link to a run or an exercise was found; copy links whole, with the part after #',
  noExercise: 'this link holds a run but no exercise; make one with Share, As an exercise',
  noLesson: (typed: string, meant: string | null, known: readonly string[]) =>
    `there is no lesson '${typed}'; ${meant === null ? `one of: ${known.join(', ')}` : `did you mean ${meant}?`}`,
  unchecked:
    'each link was judged by the exercise that it carries; add --exercise with your own link to notice changes',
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
  noLink: 'no link to a run in this row',
  noRun: 'the link only opens the assignment and holds no work',
  noAssignment: 'the link is cut off or names no assignment; try --exercise, --challenge or --lesson',
  belongsTo: (assignment: string) => `the link belongs to the ${assignment}`,
  otherGoal: (goal: string) => `the link has another goal: '${goal}'`,
  otherOptions: 'the link has other options',
  otherStart: 'the link has another starting run',
};
