import type { GradeStrings } from './grade-types.ts';

export const gradeEnglish: GradeStrings = {
  about:
    'Replays the links that students handed in (a list, or a CSV file) and prints a line for each. Exits with 1 unless all have passed.',
  options: {
    exercise: 'judges by your own link to the exercise, so that a changed goal or starting run is noticed',
    challenge: 'judges by this challenge, given by name or number',
    lesson: 'judges by this lesson, given by name or number',
    json: 'prints one JSON document',
  },
  list: 'a file of links',
  oneAssignment: 'use only one of --exercise, --challenge and --lesson',
  noLinks: 'no link to a run or an exercise was found; copy links whole, with the part after #',
  noExercise: 'this link holds a run but no exercise; make one with Share, As an exercise',
  noLesson: (typed, meant, known) =>
    `there is no lesson '${typed}'; ${meant === null ? `one of: ${known.join(', ')}` : `did you mean ${meant}?`}`,
  unchecked:
    'each link was judged by the exercise that it carries; add --exercise with your own link to notice changes',
  columns: ['line', 'name', 'assignment', 'result', 'details'],
  challenge: (name) => `challenge ${name}`,
  lesson: (name) => `lesson ${name}`,
  answers: { right: () => 'right answer', wrong: (chosen) => `wrong answer (${chosen})`, none: () => 'no answer' },
  solved: (actions) =>
    `goal reached${actions === null ? '' : ` with ${actions} ${actions === 1 ? 'action' : 'actions'}`}`,
  unsolved: 'goal not reached',
  noLink: 'no link to a run in this row',
  noRun: 'the link only opens the assignment and holds no work',
  noAssignment: 'the link is cut off or names no assignment; try --exercise, --challenge or --lesson',
  belongsTo: (assignment) => `the link belongs to the ${assignment}`,
  otherGoal: (goal) => `the link has another goal: '${goal}'`,
  otherOptions: 'the link has other options',
  otherStart: 'the link has another starting run',
};
