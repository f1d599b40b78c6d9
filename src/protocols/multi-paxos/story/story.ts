/** How the runs of Multi-Paxos are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/multi-paxos/node/state.ts';
import { multiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { phase1Lines, preemptionLines } from './leadership.ts';
import { multiPaxosOutlook } from './outlook.ts';
import { learningLines, phase2Lines, readLines } from './slots.ts';
import { describeRestart } from './restart.ts';

export const multiPaxosRoundTable = inEachLanguage((language) => {
  const strings = multiPaxosStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    timeouts: ['election', 'heartbeat'],
    lines: {
      ...phase1Lines(strings),
      ...preemptionLines(strings),
      ...phase2Lines(strings),
      ...learningLines(strings),
      ...readLines(strings),
    },
    refusals: failureReasonStrings[language],
    role: ({ role }) => (role === 'leading' ? strings.leader : null),
    recovery: (restart) => describeRestart(restart, restartStrings[language]),
    concluder: async () => (await import('./conclusion.ts')).multiPaxosConcluder(language),
    outlook: (world, scenario) => multiPaxosOutlook(world, scenario, language),
    mainEvents: {
      pipelining: 'note chosen n1 slot=3',
      duel: ['note prepares n1', 'note prepares n2'],
      reconfiguration: 'note chosen n1 slot=9',
    },
  });
});
