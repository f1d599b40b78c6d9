/** The parts of ZAB's stories. The times follow the plans in `scenarios/stories.ts`. */
import type { Chapter } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';

type Notes = readonly (keyof NoteParams)[];

export function zabChapters({ chapters }: ZabStoryStrings): { readonly [scenario: string]: readonly Chapter[] } {
  return {
    'epoch-and-write': [
      { at: 0, title: chapters.start },
      { at: 400, title: chapters.write },
    ],
    'next-epoch': [
      { at: 0, title: chapters.beforeCrash, tells: ['broadcast-begins'] satisfies Notes },
      { at: 600, title: chapters.crash },
      { at: 1_200, title: chapters.newLeader, tells: ['committed'] satisfies Notes },
      {
        at: 1_400,
        title: chapters.rejoin,
        tells: ['joins-ensemble', 'sync-chosen', 'learner-up-to-date'] satisfies Notes,
      },
    ],
    'surviving-proposal': [
      { at: 0, title: chapters.beforeCrash, tells: ['broadcast-begins'] satisfies Notes },
      { at: 390, title: chapters.halfWay },
      {
        at: 430,
        title: chapters.orphaned,
        tells: ['better-vote', 'newer-round', 'elected', 'sync-chosen', 'broadcast-begins'] satisfies Notes,
      },
      { at: 1_000, title: chapters.survives, tells: [] },
    ],
  };
}
