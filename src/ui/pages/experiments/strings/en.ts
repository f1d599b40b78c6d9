/** The text that the comparison pages share. */
import { defineStrings } from '#model/language.ts';

const en = {
  experiment: 'What happens',
  first: 'Compare',
  second: 'with',
  bothNamed: (experiment: string, first: string, second: string) =>
    `Side by side: ${first} and ${second}. ${experiment}`,
  about: (experiment: string, text: string, found: string) => `${experiment}. ${text} Result: ${found}.`,
  coming: 'running…',
  notLoaded: 'not loaded',
  unknownSystem: (name: string) => `The link names “${name}”, which is not in this table. Choose a system below.`,
  again: 'Try again',
};

export const experimentTableStrings = defineStrings('experimentTable', en);
