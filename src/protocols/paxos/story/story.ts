/** How the runs of Paxos are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/paxos/node/state.ts';
import { paxosStoryStrings } from '#protocols/paxos/strings/en-story.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { learnerLines, promiseLines, voteLines } from './acceptors.ts';
import { paxosChapters } from './chapters.ts';
import { PAXOS_MAIN_EVENTS } from './main-events.ts';
import { paxosOutlook } from './outlook.ts';
import { paxosReasons } from './reasons.ts';
import { acceptLines, leaderLines, prepareLines, retryLines } from './proposers.ts';
import { describeRestart } from './restart.ts';

export const paxosRoundTable = inEachLanguage((language) => {
  const strings = paxosStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    reasons: paxosReasons(language),
    timeouts: ['prepare', 'accept', 'election'],
    lines: {
      ...prepareLines(strings),
      ...promiseLines(strings),
      ...acceptLines(strings),
      ...voteLines(strings),
      ...learnerLines(strings),
      ...retryLines(strings),
      ...leaderLines(strings),
    },
    reply: ({ outcome }) =>
      outcome === 'ok'
        ? {
            name: strings.names.reply,
            weight: 'result',
            same: ({ op }) => op,
            say: ({ command, result }, { node }) =>
              strings.receives(node, command.split(' ')[1] ?? null, result as string | null),
          }
        : undefined,
    role: ({ phase, ballot }) => (phase === 'prepare' || phase === 'accept' ? strings.proposer(ballot) : null),
    recovery: (restart) => describeRestart(restart, restartStrings[language]),
    concluder: async () => (await import('./conclusion.ts')).paxosConcluder(language),
    outlook: (world, scenario) => paxosOutlook(world, scenario, language),
    chapters: paxosChapters(strings),
    mainEvents: PAXOS_MAIN_EVENTS,
  });
});
