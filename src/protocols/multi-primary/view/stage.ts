/** Multi-primary replication on the stage: the values on each server and on each message. */
import { toObject } from '#base/key-table.ts';
import type { Label, ShownValue } from '#model/stage-view.ts';
import type { Plain } from '#model/protocol.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations, type OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, orPlaceholder, valueLabel } from '#protocols/shared/kit/view/stage.ts';
import { amountOf, isCommand, TYPE_OF, type Write } from '#protocols/multi-primary/node/commands.ts';
import { valueOf, valueText, type Copy } from '#protocols/multi-primary/node/copy.ts';
import { EMPTY_DISK, type Durable, type Message, type State } from '#protocols/multi-primary/node/state.ts';
import { multiPrimaryStrings } from '#protocols/multi-primary/strings/en.ts';
import { commands } from '#protocols/multi-primary/text/commands.ts';
import type { Observed } from '#protocols/multi-primary/verify/observer.ts';

/** Returns the command if it changes a counter or a set. */
function typedWrite(command: Plain): Write | null {
  return isCommand(command) && command.op !== 'get' && TYPE_OF[command.op] !== 'register' ? command : null;
}

export const stageView = defineStageView<State, Message, Durable, Observed>((words, language) => {
  const strings = multiPrimaryStrings[language].view.stage;
  const usual = keyValueOperations(words, commands);
  const writeLabel = (write: Write): Label => ({
    text:
      write.op === 'add' || write.op === 'remove'
        ? strings[write.op](write.value)
        : words.change.add(write.key, amountOf(write)),
  });
  const operations: OperationLabels = {
    request(command) {
      const write = typedWrite(command);
      return write === null ? usual.request(command) : writeLabel(write);
    },
    result(command, result) {
      const write = typedWrite(command);
      if (write !== null) return { text: strings.outcome(writeLabel(write).text, result !== false) };
      return usual.result(command, Array.isArray(result) && result.length === 0 ? '{}' : result);
    },
  };
  const copyLabel = (key: string, copy: Copy): Label => {
    const value = valueText(copy);
    return value === null ? { text: strings.deleted(key) } : valueLabel(words, key, value);
  };
  const valuesOf = (key: string, copy: Copy): readonly ShownValue[] => {
    const value = valueOf(copy);
    if (copy.type === 'register' && Array.isArray(value))
      return value.map((sibling: string) => ({ ...valueLabel(words, key, sibling), state: 'settled' }));
    const state = value === null ? 'none' : typeof value === 'number' && value < 0 ? 'wrong' : 'settled';
    return [{ ...copyLabel(key, copy), state }];
  };
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record) {
      const values = Object.entries(toObject((latestOf(record) ?? EMPTY_DISK).store)).flatMap((entry) =>
        valuesOf(...entry),
      );
      return { values: orPlaceholder(values, words.empty) };
    },
    message(message) {
      if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
      if (message.type === 'SyncRequest') return null;
      const copies =
        message.type === 'Replicate' ? [[message.key, message.copy] as const] : Object.entries(message.copies);
      return copies.length === 1 ? copyLabel(...copies[0]!) : { text: strings.keys(copies.length) };
    },
  };
});
