import { quantity } from '#base/english.ts';

export const en = {
  text: 'Predict what a run will do, watch it, and read why.',
  close: 'Back to the run',
  contents: 'Sections',
  list: {
    title: 'Lessons',
    text: 'Each lesson stops a run and asks one question, which the run then answers. Take them in any order.',
    start: (title: string) => `Start: ${title}`,
    continue: (title: string) => `Continue: ${title}`,
    core: 'Short course',
    coreOnly: (count: number) => `Short course only (${count} lessons)`,
    finished: 'Finished',
    count: (finished: number, of: number) => `${finished} of ${of} finished`,
    known: 'I know this',
    knownPart: (part: string) => `I know this: go to the last question of “${part}”`,
  },
  progress: {
    title: 'Your progress',
    text: 'It is stored in this browser only. To take it to another device, export it here and import it there.',
    notStored: 'Nothing can be stored here, so your progress lasts until you close the page. Export it to keep it.',
    export: 'Export',
    import: 'Import',
    imported: (lessons: number, challenges: number) =>
      `Imported ${quantity(lessons, 'lesson')} and ${quantity(challenges, 'challenge')}.`,
    notImported: (file: string, why: string) => `“${file}” was not imported: ${why}. Your progress is unchanged.`,
    forget: 'Forget',
    confirm: 'Forget all progress in this browser? This cannot be undone.',
    forgetAll: 'Forget everything',
    keep: 'Keep it',
    forgotten: 'Your progress is forgotten.',
  },
};
