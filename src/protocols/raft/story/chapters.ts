/** The parts of Raft's stories. The times follow the plans in `scenarios/stories.ts`. */
import type { Chapter } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { RaftStoryStrings } from '#protocols/raft/strings/en-story.ts';

type Notes = readonly (keyof NoteParams)[];

/** Figure 8 has five elections, so only their results are narrated. */
const RESULTS: Notes = ['election-won', 'proposed', 'append-accepted', 'log-truncated', 'committed'];
const OLD_ENTRY: Notes = [...RESULTS, 'commit-waits-for-own-term'];

export function raftChapters({ chapters }: RaftStoryStrings): { readonly [scenario: string]: readonly Chapter[] } {
  return {
    'new-leader': [
      { at: 0, title: chapters.beforeCrash, tells: ['election-won'] satisfies Notes },
      { at: 800, title: chapters.crash },
      { at: 1_600, title: chapters.newLeader, tells: ['proposed', 'committed'] satisfies Notes },
      { at: 2_000, title: chapters.rejoin },
    ],
    'figure-8-panels': [
      { at: 0, label: '(a)', title: chapters.a, tells: RESULTS },
      { at: 300, label: '(b)', title: chapters.b, tells: RESULTS },
      {
        at: 600,
        label: '(c)',
        title: chapters.c,
        tells: OLD_ENTRY,
        invitation: { text: chapters.question, subject: '2@2' },
      },
      { at: 1_100, label: '(d)', title: chapters.d, tells: OLD_ENTRY },
      { at: 1_400, label: '(e)', title: chapters.e, tells: [...RESULTS, 'vote-refused-log-behind'] },
    ],
  };
}
