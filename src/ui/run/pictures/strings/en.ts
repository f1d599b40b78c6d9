import { defineStrings } from '#model/language.ts';

const en = {
  title: 'Save a picture',
  text: 'Save this moment as an image, or part of the run as a diagram or an animation.',
  preview: 'Preview of the picture',
  parts: {
    label: 'Content',
    options: {
      stage: 'Cluster',
      diagram: 'Diagram by round',
      timeline: 'Timeline to scale',
      both: 'Cluster and timeline',
    },
  },
  format: { label: 'Format', options: { png: 'PNG', svg: 'SVG', gif: 'Animated GIF' } },
  theme: { label: 'Colours', options: { light: 'Light', dark: 'Dark' } },
  from: 'From (ms)',
  to: 'To (ms)',
  seconds: 'Duration (s)',
  markers: 'Place markers on the timeline (press M) to fill in these times.',
  wrongRange: (end: number) =>
    `The run so far goes from 0 to ${end} ms. Enter two times in that range, the earlier one first.`,
  wrongSeconds: (least: number, most: number) => `The duration must be between ${least} and ${most} seconds.`,
  rounds: {
    first: 'From round',
    last: 'To round',
    none: 'There are no rounds to draw yet. Go on with the run first, or choose other content.',
    invalid: (count: number) =>
      `The run has reached round ${count}. Enter two whole numbers from 1 to ${count}, the smaller one first.`,
    tooLong: (most: number, first: number, last: number) =>
      `A diagram holds at most ${most} rounds. Choose a shorter range, such as ${first} to ${last}.`,
  },
  /** `letter` names one run of a comparison. */
  ofRun: (letter: string, text: string) => `${letter}: ${text}`,
  figureTitle: 'Title',
  caption: 'Caption',
  logs: 'Include the servers’ logs',
  logsKey: (title: string, epoch: string | null) =>
    `${title}: each entry shows its ${epoch ?? 'ID'} and its command. Filled entries are committed.`,
  linked: 'Add a QR code that opens this moment',
  openRun: 'Scan the code to open this run in Consensus Lab.',
  linkIsLocal: 'There is no QR code, because this address works only on this computer.',
  linkTooLong: 'The link to this run is too long for a picture. Use Share to send the run instead.',
  save: 'Save',
  cancel: 'Cancel',
  working: 'Drawing…',
  cancelled: 'Cancelled. Nothing was saved.',
  saved: (name: string, size: string) => `Saved ${name} (${size}).`,
  failed: (why: string) =>
    `The picture could not be created (${why}). The run is not affected; reload the page and try again.`,
};

export const pictureStrings = defineStrings('picture', en);
