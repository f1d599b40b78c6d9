/** How the runs of three-phase commit are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import { explained, titled } from '#protocols/shared/kit/story/notes.ts';
import { outcomeLine, participantLines } from '#protocols/shared/transactions/story/lines.ts';
import { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import type { Durable, Message, SiteState } from '#protocols/three-phase/node/state.ts';
import { threePhaseStoryStrings } from '#protocols/three-phase/strings/en-story.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { threePhaseOutlook } from './outlook.ts';
import { decisionLines, preCommitLines, votingLines } from './phases.ts';
import { electionLines, terminationLines } from './termination.ts';
import { describeRestart } from './restart.ts';

export const threePhaseRoundTable = inEachLanguage((language) => {
  const strings = threePhaseStoryStrings[language];
  const shared = transactionStoryStrings[language];
  return defineRoundTable<NoteParams, SiteState, Message, Durable>({
    timeouts: ['wait'],
    lines: {
      ...votingLines(strings),
      ...participantLines(shared),
      ...preCommitLines(strings),
      ...decisionLines(strings),
      ...electionLines(strings),
      ...terminationLines(strings),
      'will-vote-no': titled(shared.names.vote),
      'cannot-vote-no': explained(shared.names.vote),
      'votes-no-as-told': explained(shared.names.vote),
      redirected: {
        name: shared.names.redirect,
        weight: 'detail',
        say: ({ client, coordinator }, { nodes }) => shared.redirects(nodes, client, coordinator),
      },
    },
    reply: (reply) => outcomeLine(reply, shared),
    role: ({ env }, node) => (node === env.servers[0] ? shared.coordinator : null),
    recovery: (restart) => describeRestart(restart, restartStrings[language]),
    concluder: async () => (await import('./conclusion.ts')).threePhaseConcluder(language),
    outlook: (world, scenario) => threePhaseOutlook(world, scenario, language),
    mainEvents: { 'split-quorum': 'note aborts n4', 'total-failure': ['down n3', 'up n4'] },
  });
});
