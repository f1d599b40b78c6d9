/** How Raft's runs are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/raft/node/state.ts';
import { raftStoryStrings } from '#protocols/raft/strings/en-story.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { raftChapters } from './chapters.ts';
import { forcingLines, leaderLines, preVoteLines, voteLines } from './elections.ts';
import { RAFT_MAIN_EVENTS } from './main-events.ts';
import { raftOutlook } from './outlook.ts';
import { raftReasons } from './reasons.ts';
import { refusalLines } from './refusals.ts';
import { appendLines, catchUpLines, commitLines, readLines } from './replication.ts';
import { describeRestart } from './restart.ts';

export const raftRoundTable = inEachLanguage((language) => {
  const strings = raftStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    reasons: raftReasons(language),
    electsLeaders: true,
    heartbeats: strings.heartbeats,
    timeouts: ['election', 'quorum', 'heartbeat'],
    lines: {
      ...preVoteLines(strings),
      ...voteLines(strings),
      ...leaderLines(strings),
      ...forcingLines(strings),
      ...appendLines(strings),
      ...catchUpLines(strings),
      ...commitLines(strings),
      ...readLines(strings),
      ...refusalLines(strings),
    },
    refusals: failureReasonStrings[language],
    role: ({ role }) => (role === 'leader' ? strings.leader : null),
    recovery: (restart) => describeRestart(restart, restartStrings[language]),
    concluder: async () => (await import('./conclusion.ts')).raftConcluder(language),
    outlook: (world, scenario) => raftOutlook(world, scenario, language),
    chapters: raftChapters(strings),
    routine: [
      'asks-for-pre-votes',
      'pre-vote-granted',
      'vote-counted',
      'commit-learned',
      'redirected',
      'append-refused-too-short',
      'read-round-began',
      'read-confirmed',
    ],
    mainEvents: RAFT_MAIN_EVENTS,
  });
});
