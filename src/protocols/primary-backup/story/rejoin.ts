/** What a server discarded when the operator made it a replica again. */
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { commandText } from '#model/strings/en-phrases.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { failoverStrings } from '#protocols/primary-backup/strings/en-conclusion.ts';
import type { Observed } from '#protocols/primary-backup/verify/observer.ts';
import { errantWrites } from '#protocols/primary-backup/view/rejoin.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';

/** It is empty unless that command is the user's latest action, and the server now has only the primary's writes. */
export function tellRejoin(end: EndOfRun<State, Message, Durable, Observed>, language: Language): readonly Statement[] {
  const { moments, world, action } = end;
  const choice = action[0]?.choice;
  if (choice?.type !== 'request' || !/^(follow|rewind|rebuild)\b/.test(choice.command)) return [];
  const { node } = choice;
  const { seq } = action[0]!.world;
  const [before, now] = [memoryOf(moments[seq - 1]!.world.nodes[node]), memoryOf(world.nodes[node])];
  if (before === null || now?.role !== 'replica' || now.link !== 'streaming' || now.errant !== null) return [];
  const discards = moments
    .slice(seq)
    .flatMap((moment) => (moment.node === node ? moment.effects : []))
    .flatMap((one) =>
      one.type === 'note' && one.note === 'entries-discarded' ? [one.with as ServerNotes['entries-discarded']] : [],
    );
  const writes = [...errantWrites(before), ...discards.flatMap(({ commands }) => commands)].map(commandText);
  // Entries that a snapshot has replaced cannot be named.
  const isComplete = discards.every(({ after }) => after >= before.log.base.index);
  return [{ rank: 'result', text: failoverStrings[language].rejoined(node, now.primary!, writes, isComplete) }];
}
