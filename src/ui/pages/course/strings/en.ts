import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  parts: {
    course: {
      title: 'Course',
      text: 'Each lesson stops a real run and asks what happens next. Predict it, watch it, and read why.',
    },
    challenges: {
      title: 'Challenges',
      text: 'Each challenge gives you a running cluster and a goal. Reach it in as few actions as you can.',
    },
    raft: {
      title: 'Build Raft yourself',
      tab: 'Build Raft',
      text: 'Write Raft in one TypeScript file, in four steps. A test that fails opens the run in which your code went wrong.',
    },
    misconceptions: {
      title: 'Myths',
      text: 'None of these statements is true as written. Open one to see the run that disproves it.',
    },
    teachers: {
      title: 'For teachers',
      text: 'Present runs in a lecture, set homework as links, and grade the links that students hand in.',
    },
  },
  teachers: {
    uses: 'Lectures and homework',
    introduction: {
      title: 'Show the introduction',
      text: 'An election, a write and a crash in Raft, in about a minute.',
    },
    present: {
      title: 'Present a lesson',
      text: 'Presentation mode uses large text and waits for you at every step. Press Z in any run to turn it on or off.',
    },
    assign: {
      title: 'Assign a lesson',
      text: 'Copy the link of any lesson or challenge. Add &hide=why to a lesson’s link to hide its explanation.',
    },
    worksheets: { title: 'Worksheets', text: 'Print lessons with a page for each question and each answer.' },
    grading: {
      title: 'Grading',
      text: 'Students hand in the link to their run. The command line replays each link and prints the result.',
    },
    gradeCommand: 'npx consensus-lab grade links.txt --lesson figure-8',
  },
  openHandout: 'Open the handout',
  list: {
    title: 'All lessons',
    text: (finished: number, of: number) => `Take them in any order. You have finished ${finished} of ${of}.`,
    start: (title: string) => `Start: ${title}`,
    continue: (title: string) => `Continue: ${title}`,
    core: 'Short course',
    coreText: (count: number) => `The main ideas in ${count} lessons.`,
    finished: 'Finished',
    count: (finished: number, of: number) => `${finished} of ${of} finished`,
    known: 'I know this',
    knownPart: (part: string) => `I know this: go to the last question of “${part}”`,
  },
  progress: {
    title: 'Your progress',
    text: 'Your progress is stored only in this browser. To move it to another device, export it here and import it there.',
    notStored:
      'This browser does not allow storage, so your progress will be lost when you close the page. Export it to keep it.',
    export: 'Export',
    import: 'Import',
    imported: (lessons: number, challenges: number, steps: number) =>
      steps === 0
        ? `Imported ${quantity(lessons, 'finished lesson')} and ${quantity(challenges, 'solved challenge')}.`
        : `Imported ${quantity(lessons, 'finished lesson')}, ${quantity(challenges, 'solved challenge')} and ${quantity(steps, 'passed step')} of “Build Raft yourself”.`,
    notImported: (file: string, why: string) => `“${file}” was not imported: ${why}. Your progress is unchanged.`,
    forget: 'Forget',
    confirm: 'Forget all progress in this browser? This cannot be undone.',
    forgetAll: 'Forget everything',
    keep: 'Keep it',
    forgotten: 'Your progress has been deleted.',
  },
};

export const learnStrings = defineStrings('learn', en);
