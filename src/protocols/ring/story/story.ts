/** How the ring's runs are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/ring/node/state.ts';
import { ringStoryStrings } from '#protocols/ring/strings/en-story.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { antiEntropyLines, hintLines, replicaLines } from './copies.ts';
import { adminReply, joinLines, leaveLines } from './membership.ts';
import { ringOutlook } from './outlook.ts';
import { readLines, timeoutLines } from './reads.ts';
import { requestLines, writeQuorumLines } from './writes.ts';

export const ringRoundTable = inEachLanguage((language) => {
  const strings = ringStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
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
    reply: (reply) => adminReply(strings, reply),
    outlook: (world, scenario, observed) =>
      ringOutlook(world, scenario, language, (observed as RingObserved).latestKey),
  });
});
