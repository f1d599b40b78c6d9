/** The parts of Paxos's stories. The times follow the plans in `scenarios/stories.ts`. */
import type { Chapter } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { PaxosStoryStrings } from '#protocols/paxos/strings/en-story.ts';

type Notes = readonly (keyof NoteParams)[];

export function paxosChapters({ chapters }: PaxosStoryStrings): { readonly [scenario: string]: readonly Chapter[] } {
  return {
    'proposer-crashes': [
      { at: 0, title: chapters.firstProposer, tells: ['prepares', 'value-free', 'accepted'] satisfies Notes },
      { at: 165, title: chapters.crash },
      { at: 300, title: chapters.secondProposer },
      { at: 700, title: chapters.firstClient },
    ],
    'duelling-proposers': [
      { at: 0, title: chapters.rivals },
      { at: 190, title: chapters.secondFails, tells: ['accept-refused'] satisfies Notes },
      { at: 200, title: chapters.forever, tells: ['prepares'] satisfies Notes },
    ],
  };
}
