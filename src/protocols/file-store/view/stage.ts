/** The file store on the stage. A chunk has the same colour and label here as in the main picture. */
import type { Label, ShownValue } from '#model/stage-view.ts';
import { metadataLog } from '#protocols/file-store/node/metadata.ts';
import { isChunkServer } from '#protocols/file-store/node/settings.ts';
import type { Durable, FileCommand, Message, State } from '#protocols/file-store/node/state.ts';
import { fileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import { copiesOn, inspectFiles } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { defineStageView, orPlaceholder } from '#protocols/shared/kit/view/stage.ts';
import { raftMessageLabel } from '#protocols/raft/view/group.ts';
import { chunkLabel, copiesOnServer } from './contents.ts';
import { messageLabel } from './messages.ts';

const STATES = { stored: 'settled', corrupt: 'wrong', garbage: 'plain' } as const;

/** A chunk has at most nine parts, so their numbers have one digit. */
const subscript = (digit: number): string => String.fromCodePoint(0x2080 + digit);

export const fileStoreStageView = defineStageView<State, Message, Durable, Observed>((words, language) => {
  const strings = fileStoreViewStrings[language];
  const operation = (tense: 'request' | 'result', { op, file }: FileCommand): Label => ({
    text: strings.operations[tense][op](file),
  });
  return {
    hasValuesInPicture: true,
    server(record, id, observed) {
      const { state } = record;
      if (!isChunkServer(id)) {
        if (state?.kind !== 'server' || state.role !== 'metadata') return { values: [] };
        const files = metadataLog.machine(state.log).files.map(({ name }) => ({ text: name, state: 'plain' as const }));
        return { role: '', values: orPlaceholder(files, strings.noFiles) };
      }
      const world = { nodes: { [id]: record } };
      const hashes = [...observed.metadata.chunks, ...copiesOn(record)].map(({ hash }) => hash);
      const files = inspectFiles(world, observed.metadata, observed.layout);
      const values = copiesOnServer(id, world, observed, files).flatMap(
        ({ hash, part, state: shown }): ShownValue[] => {
          if (shown === 'pending' || shown === 'missing') return [];
          const text = chunkLabel(hash, hashes) + (observed.layout.code.data > 1 ? subscript(part + 1) : '');
          return [
            {
              text,
              state: STATES[shown],
              ...(shown === 'stored' && { digest: hash }),
              ...(shown === 'corrupt' && { icon: 'no' }),
            },
          ];
        },
      );
      return { role: '', values: orPlaceholder(values, words.empty) };
    },
    message(message) {
      // The election is shown, but labels on every log entry would hide the messages about files.
      if (message.type === 'Log')
        return message.message.type.includes('Vote') ? raftMessageLabel(message.message, language) : null;
      const only = message.type === 'WriteCopies' && message.copies.length === 1 ? message.copies[0]!.hash : null;
      return only === null ? { text: messageLabel(message, strings) } : { text: chunkLabel(only), digest: only };
    },
    request: (command) => operation('request', command as FileCommand),
    result: (command, result) =>
      (command as FileCommand).op === 'read' && result === null
        ? { text: strings.labels.Locations(false) }
        : operation('result', command as FileCommand),
  };
});
