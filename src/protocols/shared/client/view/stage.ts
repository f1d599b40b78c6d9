/** The stage's labels for the key-value store and for messages between clients and servers. */
import type { StageView, Label } from '#model/stage-view.ts';
import type { Plain } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import type { CommandLanguage } from '#model/spec.ts';
import { isKeyValue } from '#protocols/shared/client/node/key-value.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { labelFor, valueLabel } from '#protocols/shared/kit/view/stage.ts';

export type OperationLabels = Pick<StageView, 'request' | 'result'>;

/** Describes what a command changes, for example "x = 1". Returns null if it changes no key. */
export function changeLabel(words: SharedStageStrings, command: Plain): Label | null {
  if (!isKeyValue(command) || command.op === 'get') return null;
  const { key } = command;
  if (command.op === 'delete') return { text: words.change.delete(key) };
  if (command.op === 'cas') return labelFor(words.change.cas(key, command.old, command.new), command.new);
  const { op, value } = command;
  return op === 'put' ? valueLabel(words, key, value) : labelFor(words.change.append(key, value), value);
}

/** Commands that are not about a key are shown as they are typed. */
export function keyValueOperations(words: SharedStageStrings, commands: CommandLanguage): OperationLabels {
  const { client } = words;
  return {
    request(command) {
      if (!isKeyValue(command)) return { text: commands.print(command) };
      if (command.op === 'get') return { text: words.change.read(command.key) };
      const label = changeLabel(words, command)!;
      return command.op === 'put' ? { ...label, text: client.write(label.text) } : label;
    },
    result(command, result) {
      if (!isKeyValue(command)) return { text: words.done };
      const { key } = command;
      const about = (say: (values: string) => string, value: string) => labelFor(say(words.value(key, value)), value);
      switch (command.op) {
        case 'get':
          return result === null ? { text: client.readNothing(key) } : about(client.read, valuesText(result));
        case 'put':
          return about(client.wrote, command.value);
        case 'append':
          return labelFor(client.appended(command.value), command.value);
        case 'cas':
          return result === false ? { text: client.unchanged(key) } : about(client.wrote, command.new);
        case 'delete':
          return { text: client.deleted(key) };
      }
    },
  };
}

/** A value, or several siblings. */
function valuesText(result: Plain): string {
  return Array.isArray(result) ? result.map(resultText).join(', ') : resultText(result);
}

export function clientMessageLabel(
  words: SharedStageStrings,
  operations: OperationLabels,
  message: ClientMessage,
): Label | null {
  const { client } = words;
  if (message.type === 'RegisterClient') return { text: client.newSession };
  if (message.type === 'ClientRegistered') return { text: words.ok };
  if (message.type === 'ClientRequest') return operations.request(message.command);
  if (message.status === 'redirect') return { text: client.redirect(message.leader) };
  if (message.status !== 'ok') return { text: message.status === 'refused' ? words.refused : client[message.status] };
  const { result } = message;
  if (typeof result === 'boolean') return { text: result ? words.done : words.no };
  const text = valuesText(result);
  if (text === '') return { text: words.done };
  return typeof result === 'string' ? labelFor(text, result) : { text: text.replaceAll('=', ' = ') };
}
