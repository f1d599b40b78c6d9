/** How the ring's runs are narrated in rounds. */
import { keyValueAccesses, type AccessesOf } from '#model/story/accesses.ts';
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import { isWrite } from '#protocols/ring/node/commands.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/ring/node/state.ts';
import { ringStoryStrings } from '#protocols/ring/strings/en-story.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { antiEntropyLines, hintLines, replicaLines } from './copies.ts';
import { RING_MAIN_EVENTS } from './main-events.ts';
import { adminReply, joinLines, leaveLines } from './membership.ts';
import { ringOutlook } from './outlook.ts';
import { ringReasons } from './reasons.ts';
import { readLines, timeoutLines } from './reads.ts';
import { requestLines, writeQuorumLines } from './writes.ts';
import { describeRestart } from './restart.ts';

/** A deletion leaves the versions that its client has not read, so a later read may rightly return them. */
const accesses: AccessesOf = (command, result) =>
  isWrite(command) && command.op === 'delete'
    ? [{ kind: command.blind ? 'update' : 'tombstone', key: command.key }]
    : keyValueAccesses(command, result);

export const ringRoundTable = inEachLanguage((language) => {
  const strings = ringStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    reasons: ringReasons(language),
    heartbeats: strings.heartbeats,
    timeouts: ['request', 'stream'],
    lines: {
      ...requestLines(strings),
      ...writeQuorumLines(strings),
      ...readLines(strings),
      ...timeoutLines(strings),
      ...replicaLines(strings),
      ...hintLines(strings),
      ...antiEntropyLines(strings),
      ...joinLines(strings),
      ...leaveLines(strings),
    },
    accesses,
    readsBeforeWrites: true,
    refusals: failureReasonStrings[language],
    reply: (reply) => adminReply(strings, reply),
    recovery: (restart) => describeRestart(restart, restartStrings[language]),
    concluder: async () => (await import('./conclusion.ts')).ringConcluder(language),
    outlook: (world, scenario, observed) =>
      ringOutlook(world, scenario, language, (observed as RingObserved).latestKey),
    routine: ['hint-delivered'],
    mainEvents: RING_MAIN_EVENTS,
  });
});
