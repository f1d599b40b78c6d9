/** How the runs of two-phase commit are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { outcomeLine, participantLines } from '#protocols/shared/transactions/story/lines.ts';
import { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { heuristicIn } from '#protocols/two-phase/node/operator.ts';
import { coordinatorsIn } from '#protocols/two-phase/node/settings.ts';
import type { Durable, Message, ServerState } from '#protocols/two-phase/node/state.ts';
import { twoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { twoPhaseChapters } from './chapters.ts';
import { collectingLines, completionLines, decisionLines, inquiryLines } from './coordinator.ts';
import { TWO_PHASE_MAIN_EVENTS } from './main-events.ts';
import { withDeadlocks } from './locks.ts';
import { twoPhaseOutlook } from './outlook.ts';
import { twoPhaseReasons } from './reasons.ts';
import { outcomeLines, terminationLines, votingLines } from './participants.ts';
import { paxosCommitLines, takeoverLines } from './paxos-commit.ts';
import { describeRestart } from './restart.ts';

export const twoPhaseRoundTable = inEachLanguage((language) => {
  const strings = twoPhaseStoryStrings[language];
  const shared = transactionStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    reasons: twoPhaseReasons(language),
    timeouts: ['votes', 'resend', 'prepare', 'decision'],
    lines: {
      ...collectingLines(strings),
      ...withDeadlocks(strings, participantLines(shared)),
      ...votingLines(strings),
      ...decisionLines(strings),
      ...completionLines(strings),
      ...outcomeLines(strings),
      ...terminationLines(strings),
      ...inquiryLines(strings),
      ...paxosCommitLines(strings),
      ...takeoverLines(strings),
      redirected: {
        name: shared.names.redirect,
        weight: 'detail',
        say: ({ client, to }, { nodes }) => shared.redirects(nodes, client, to),
      },
    },
    refusals: failureReasonStrings[language],
    reply: (reply) => (heuristicIn(reply.command) === null ? outcomeLine(reply, shared) : undefined),
    role(state, node) {
      if (state.kind !== 'server') return null;
      const coordinators = coordinatorsIn(state.env);
      return coordinators.length === 1 && coordinators[0] === node ? shared.coordinator : null;
    },
    recovery: (restart) => describeRestart(restart, restartStrings[language], strings),
    concluder: async () => (await import('./conclusion.ts')).twoPhaseConcluder(language),
    outlook: (world, scenario) => twoPhaseOutlook(world, scenario, language),
    chapters: twoPhaseChapters(strings),
    routine: ['redirected', 'work-done', 'ack-counted'],
    mainEvents: TWO_PHASE_MAIN_EVENTS,
  });
});
