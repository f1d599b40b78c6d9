/** The parts of two-phase commit's stories. The times follow the plans in `scenarios/stories.ts`. */
import type { Chapter } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import type { TwoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';

type Notes = readonly (keyof NoteParams)[];

const PHASE_1: Notes = ['begins', 'asks-for-votes', 'votes-yes'];

export function twoPhaseChapters({ chapters }: TwoPhaseStoryStrings): {
  readonly [scenario: string]: readonly Chapter[];
} {
  return {
    'participant-crashes': [
      { at: 0, title: chapters.allVoteYes, tells: PHASE_1 },
      { at: 145, title: chapters.participantCrashes },
      {
        at: 600,
        title: chapters.participantReturns,
        tells: ['inquiry-answered', 'commits', 'forgets'] satisfies Notes,
      },
    ],
    'blocked-participants': [
      { at: 0, title: chapters.allVoteYes, tells: PHASE_1 },
      { at: 145, title: chapters.coordinatorCrashes },
      {
        at: 600,
        title: chapters.coordinatorReturns,
        tells: ['inquires', 'presumes', 'aborts', 'request-lost-in-crash'] satisfies Notes,
      },
    ],
  };
}
