/** The words on the stage for a user's protocol. */
import type { ShownValue } from '#model/stage-view.ts';
import type { CommandLanguage } from '#model/spec.ts';
import type { Description } from '#protocols/own/description.ts';
import { isByzantine } from '#protocols/own/node/byzantine.ts';
import { fieldsOf, isFields, type Durable, type Fields, type Message, type State } from '#protocols/own/node/state.ts';
import { ownStrings, type OwnStrings } from '#protocols/own/strings/en.ts';
import type { Observed } from '#protocols/own/verify/observer.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, valueLabel } from '#protocols/shared/kit/view/stage.ts';
import { lieLabel } from './lies.ts';
import { contentOf } from './messages.ts';
import { commandsIn, textOf, truncate } from './text.ts';

const MAX_VALUES = 3;
const MAX_LABEL_CHARS = 20;

/** A field named `data` is shown as a key-value store. */
function storedValues(words: SharedStageStrings, { data }: Fields): readonly ShownValue[] {
  return Object.entries(isFields(data) ? data : {}).map(([key, value]) => ({
    ...valueLabel(words, key, truncate(textOf(value), MAX_LABEL_CHARS)),
    state: 'settled',
  }));
}

/** For a server without `display` or `data`: its first variables, with the size of each list. */
function firstVariables(strings: OwnStrings, fields: Fields): readonly ShownValue[] {
  const texts = Object.entries(fields).flatMap(([name, value]) =>
    Array.isArray(value)
      ? [strings.items(name, value.length)]
      : typeof value === 'object'
        ? []
        : [`${name}: ${textOf(value)}`],
  );
  return texts.slice(0, MAX_VALUES).map((text) => ({ text: truncate(text, MAX_LABEL_CHARS), state: 'plain' }));
}

export function ownStageView({ hasLog }: Description, commands: CommandLanguage) {
  return defineStageView<State, Message, Durable, Observed>((words, language) => {
    const strings = ownStrings[language];
    const operations = keyValueOperations(words, commands);
    return {
      ...operations,
      server(record) {
        const [state, fields] = [memoryOf(record), fieldsOf(latestOf(record))];
        if (state === null) return { values: storedValues(words, fields) };
        const { badges = [] } = state.display;
        const values: readonly ShownValue[] = [
          ...storedValues(words, fields),
          ...badges.map((text) => ({ text, state: 'plain' as const })),
          ...(isByzantine(state.env) ? [{ text: strings.byzantine.badge, state: 'wrong' as const }] : []),
        ];
        const isBare = !hasLog && !('data' in fields) && Object.keys(state.display).length === 0;
        return { values: isBare ? [...firstVariables(strings, fields), ...values] : values, showsTimer: true };
      },
      message(message) {
        const lie = lieLabel(message, language);
        if (lie !== null) return { text: lie, isLie: true };
        if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
        const [command, another] = commandsIn(message);
        const change = command === undefined || another !== undefined ? null : changeLabel(words, command);
        return change ?? { text: contentOf(message, strings) ?? '' };
      },
    };
  });
}
