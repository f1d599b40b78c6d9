import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const actions = (count: number) => quantity(count, 'action');

const en = {
  list: {
    best: (count: number) => `Best known: ${actions(count)}`,
    yours: (count: number) => `Yours: ${count}`,
    finished: 'Finished',
  },
  bar: {
    exercise: 'Exercise',
    challenge: (number: number) => `Challenge ${number}`,
    actions: (count: number) => `Actions: ${count}`,
    best: (count: number) => `Best known: ${count}`,
    reach: (goal: string) => `Reach the goal: ${goal}`,
    /** Presentation mode has no selection card. */
    howPresented: 'Right-click or hold a node or a message to act on it.',
    how: 'Select a node or a message to act on it, then let the run continue.',
    yourAnswer: (option: string) => `Your answer: ${option}`,
    right: (option: string) => `Correct. The run shows: ${option}`,
    shows: (option: string) => `The run shows: ${option}`,
    solved: (count: number) => `Solved with ${actions(count)}.`,
    equalsBest: 'No shorter solution is known.',
    beatsBest: 'That is shorter than the best known solution.',
    outOfReach: (why: string) => `The goal is out of reach: ${why}. Undo, or start over.`,
    doesNotCount: (why: string) => `This run does not count: ${why}. Start over to try again.`,
    solutionIs: (steps: readonly string[]) => `One solution, to type line by line into Search: ${steps.join('; ')}`,
    toTask: 'Go to the task',
    hint: 'Hint',
    solution: 'Solution',
    startOver: 'Start over',
    handIn: 'Hand in',
    link: 'Get link',
    next: 'Next challenge',
    explore: 'Find violations',
    leave: 'Leave the exercise',
    leaveChallenge: 'Leave the challenge',
  },
  form: {
    heading: 'Share as an exercise',
    text: 'Ask what happens next, set a goal, or both. Answers are checked against the run.',
    title: 'Title',
    start: 'Students start at',
    starts: {
      exercise: (at: number) => `The start of this exercise (${at} ms)`,
      screen: (at: number) => `The current event (${at} ms)`,
      action: (at: number) => `Before your first action (${at} ms)`,
      beginning: (at: number) => `The beginning (${at} ms)`,
    },
    predict: 'Predict',
    question: 'Question',
    questionExample: 'Which server becomes the next leader?',
    option: (number: number) => `Option ${number}`,
    condition: (number: number) => `Option ${number} is right if`,
    addOption: 'Add an option',
    solve: 'Solve',
    task: 'Task',
    taskExample: 'Make n3 the leader with at most two actions.',
    taskFor: (outcome: string) => `Make this happen: ${outcome}`,
    goal: 'Goal',
    hint: 'Hint',
    link: 'Link for students',
    grading: 'Students hand in a link. Check a list of them with: consensus-lab grade links.txt --exercise LINK',
    tooLong: 'The run is too long for a link. Start earlier, or use a run with fewer actions.',
    tryIt: 'Try it in a new tab',
  },
  outcomes: {
    choose: 'Choose an outcome…',
    groups: {
      leaders: 'Leaders',
      requests: 'Client requests',
      events: 'Events in this run',
      properties: 'Properties',
      servers: 'Servers',
    },
    otherwise: 'None of the other options',
    advanced: 'Advanced: write a condition…',
    typed: (field: string) => `${field} (condition)`,
  },
  reference: {
    title: 'Advanced: how to write conditions',
    meanings: {
      leads: 'This server is the leader; at least two servers think they are the leader',
      operation: 'The result of c1’s first operation',
      down: 'This server is down; at least two servers are down',
      property: 'A property is violated; a situation has occurred; no property is violated',
      note: 'A node records this note',
      hand: 'How many actions the student may use, and which kinds',
      logic: 'Both conditions; either condition; the opposite',
      time: 'One after the other; continuously for a period; before a deadline',
      otherwise: 'For an option: none of the other options is right',
    },
    always: 'Properties that can be violated',
    sometimes: 'Situations that can occur',
    notes: 'Notes in this run',
    operations: 'Operations in this run',
  },
};

export type ExercisePageStrings = typeof en;

export const exercisePageStrings = defineStrings('exercisePage', en);
