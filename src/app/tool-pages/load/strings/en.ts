import { formatNumber } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  /** These are clauses without a full stop, like the errors of a link. */
  notADuration: (text: string) => `'${text}' is not a duration; enter the seconds as a number, such as 20`,
  notAWarmUp: (text: string) => `'${text}' is not a valid warm-up; enter fewer seconds than the duration`,
  notASeed: (text: string) => `'${text}' is not a seed; enter a whole number`,
  inVariant: (name: string, problem: string) => `in the variant “${name}”, ${problem}`,
  unknownExperiment: (name: string, known: readonly string[]) =>
    `there is no experiment '${name}'; use one of: ${known.join(', ')}`,
  unknownRun: (name: string) => `this test has no run '${name}'; remove run= from the link`,
  notMeasurable: (protocol: string) => `${protocol} has no load generator, so it cannot be measured`,
  noSuchSecond: 'it names a second that is not part of its run',
  secondFailed: 'This second could not be opened',
  needsWholeRun: {
    title: 'This needs the whole run',
    detail:
      'You are looking at one second of a load test. Go back to the charts to change settings or to compare variants.',
  },
  fileNotHere:
    'it leaves out the servers of a pasted file, which stay in the tab where it was pasted. Use Copy link in that tab, or paste the file here',
  tooLongForFile: {
    title: 'This second cannot be saved as a file',
    detail: (events: number) =>
      `A file replays its run from the start, and can have at most ${formatNumber(events)} events. Share the link instead.`,
  },
};

export const loadTestStrings = defineStrings('loadTest', en);
