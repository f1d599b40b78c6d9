import { quantity } from '#base/english.ts';

/** An author's text is quoted as in JSON, so that it stays on one line and cannot pass for a line of the report. */
const quote = (text: string): string => JSON.stringify(text.trim());

const runs = (numbers: readonly number[]): string => numbers.map((number) => `run ${number}`).join(', ');

/** How much of a remark a warning repeats. */
const EXCERPT_LENGTH = 40;

/** The messages about titles, remarks and further runs. */
export const handoutEnglish = {
  quote,
  run: (number: number, all: number) => `run ${number} of ${all}`,
  checked: (all: number, failed: readonly number[], undecided: readonly number[]) =>
    `${all} checked; ${failed.length === 0 ? 'none failed' : `failed: ${runs(failed)}`}${undecided.length === 0 ? '' : `; no verdict: ${runs(undecided)}`}`,
  notOpened: (why: string) => `the remarks and further runs could not be opened: ${why}`,
  onlyOwnRun: (why: string) => `only one run is used, because the remarks and further runs could not be opened: ${why}`,
  otherRun: 'the link shows a run that is not one of them; go back to the remarks on the page, and copy that link',
  takesNone:
    'an exercise, a lesson, a question and a run of attached programs take no title or remarks; use --html with --note',
  placements: (count: number) => `the handout has ${quantity(count, 'key placement')}, which only the page shows`,
  placementInPage: '--html: a web page cannot show a key placement; share the link or a .lab.json file instead',
  notMeasured: 'a measured run has no title or remarks, so its link and its file will not have them',
  leftOut: (number: number, all: number) =>
    `this is run ${number} of ${all}, and the others are not checked; replay checks them all`,
  onlyRunA: 'this is run A of a comparison, and run B is not checked; replay and compare check both',
  onlyFirstLink: 'the text has links to several runs, and only the first is used',
  runB: 'run B',
  ignoredInPlan: (count: number) =>
    `the plan has ${quantity(count, 'remark')}, which this command ignores; only run keeps remarks`,
  toCheck: (count: number) =>
    `the run has changed, so ${quantity(count, 'remark')} may no longer be true; each has a ? after its moment`,
  unplaced: (where: string, text: string) =>
    `the remark ${quote(text.length > EXCERPT_LENGTH ? `${text.slice(0, EXCERPT_LENGTH)}…` : text)} has no moment${where === 'unplaced' ? '' : `, because the run has no round at “${where}”`}; readers will find it only in the list of runs`,
};

/** Their fields in a run's JSON document. */
export const handoutFieldsEnglish = {
  title: 'the author’s title, if there is one',
  remarks: 'the author’s remarks on this run, if there are any, as in a file',
  next: 'with replay: one such document for each further run of the link or file',
};
