export const en = {
  title: 'Save a picture',
  text: 'This moment as an image, or a part of the run as an animation.',
  preview: 'Preview of the picture',
  parts: { label: 'Content', options: { both: 'Cluster and time line', stage: 'Cluster', timeline: 'Time line' } },
  format: { label: 'Format', options: { png: 'PNG', svg: 'SVG', gif: 'Animated GIF' } },
  theme: { label: 'Colours', options: { light: 'Light', dark: 'Dark' } },
  from: 'From (ms)',
  to: 'To (ms)',
  seconds: 'Plays for (s)',
  markers: 'Markers on the time line (key M) fill in these times.',
  wrongRange: (end: number) =>
    `The run so far goes from 0 to ${end} ms. Enter two times in that range, the earlier one first.`,
  wrongSeconds: (least: number, most: number) => `An animation plays for ${least} to ${most} seconds.`,
  caption: 'Caption',
  linked: 'Add the link to this moment and its QR code',
  linkTooLong: 'The link to this run is too long for a picture. Use Share to pass the run on.',
  save: 'Save',
  cancel: 'Cancel',
  working: 'Drawing …',
  cancelled: 'Cancelled. Nothing was saved.',
  saved: (name: string, size: string) => `Saved ${name} (${size}).`,
  failed: (why: string) =>
    `The picture could not be made (${why}). The run is not affected; reload the page and try again.`,
};

export type PictureStrings = typeof en;
