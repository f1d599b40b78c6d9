/** Recovery on the stage: each server's rows, and the files in the archive. */
import { toObject } from '#base/key-table.ts';
import type { Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations, type OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, orPlaceholder, storeValues } from '#protocols/shared/kit/view/stage.ts';
import type { Durable, Message, State } from '#protocols/recovery/node/state.ts';
import { timelineOf } from '#protocols/recovery/node/wal.ts';
import { recoveryStrings } from '#protocols/recovery/strings/en.ts';
import { recoveryCommands } from '#protocols/recovery/text/commands.ts';
import { roleOf } from './measurements.ts';

/** More rows than this are shown as a count. */
const MAX_VALUES = 4;

export const recoveryStageView = defineStageView<State, Message, Durable, unknown>((words, language) => {
  const strings = recoveryStrings[language].view;
  const keyValue = keyValueOperations(words, recoveryCommands);
  const operations: OperationLabels = {
    request: (command) => keyValue.request(command),
    result(command, result) {
      if (opOf(command) === 'count') return { text: strings.rows(result as number) };
      return opOf(command) === 'delete-all' ? { text: strings.stage.deletedAll } : keyValue.result(command, result);
    },
  };
  const plain = (text: string): ShownValue => ({ text, state: 'plain' });
  return {
    ...operations,
    server(record): NodeSummary {
      const server = latestOf(record);
      const role = roleOf(server);
      if (server === null || role === 'spare') return { values: orPlaceholder([], words.empty) };
      const { db, archive } = server;
      if (role === 'archive') {
        const { backups, segments } = archive;
        const files = [strings.stage.backups(backups.length), strings.stage.segments(segments.length)];
        return { values: orPlaceholder(backups.length + segments.length > 0 ? files.map(plain) : [], words.empty) };
      }
      const rows = storeValues(words, toObject(db.rows), role === 'recovering' ? 'pending' : 'settled');
      const isEmptied = rows.length === 0 && db.last.lsn > 0;
      return {
        ...(role === 'recovering' ? {} : { detail: strings.stage.timeline(timelineOf(db.history)) }),
        values: orPlaceholder(
          isEmptied || rows.length > MAX_VALUES ? [plain(strings.rows(rows.length))] : rows,
          words.empty,
        ),
        note: db.received.length > 0 ? strings.chart.delayed(db.received.length).label : '',
      };
    },
    message(message): Label | null {
      if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
      if (message.type === 'WalReceived' || message.type === 'FindPrimary' || message.type === 'NewPrimary')
        return null;
      const label = strings.labels[message.type];
      return { text: typeof label === 'string' ? label : label(message as never) };
    },
  };
});
