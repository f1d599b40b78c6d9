import { defineStrings } from '#model/language.ts';

const en = {
  comparison: 'Comparison of two runs',
  exercise: 'Exercise',
  reach: (goal: string) => `Reach the goal: ${goal}`,
  notShown: 'This run does not show the answer.',
  remark: (number: number, all: number) => `Remark ${number} of ${all}`,
  outcome: 'How the run ends, according to the lab',
  rounds: 'Round by round',
  leftOut: (first: number, last: number) =>
    `This preview leaves out ${first === last ? `round ${first}` : `rounds ${first} to ${last}`}.`,
  preview:
    'This is a preview. To step through the run in Consensus Lab, download the file and open it in a browser with JavaScript.',
};

export const webPageStrings = defineStrings('webPage', en);
