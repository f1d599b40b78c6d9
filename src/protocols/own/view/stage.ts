/** The words on the stage for a user's protocol. */
import { firstItems } from '#base/cut-list.ts';
import type { NodeId } from '#model/protocol.ts';
import type { ShownValue } from '#model/stage-view.ts';
import type { CommandLanguage } from '#model/spec.ts';
import type { Description } from '#protocols/own/description.ts';
import { isByzantine } from '#protocols/own/node/byzantine.ts';
import { messageLabels } from '#protocols/own/node/explanations.ts';
import {
  fieldsOf,
  isFields,
  type Durable,
  type Fields,
  type Message,
  type ServerState,
  type State,
} from '#protocols/own/node/state.ts';
import type { OwnStrings } from '#protocols/own/strings/en.ts';
import type { Observed } from '#protocols/own/verify/observer.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, valueLabel } from '#protocols/shared/kit/view/stage.ts';
import { lieLabel } from './lies.ts';
import { contentOf } from './messages.ts';
import { commandsIn, textOf, truncate } from './text.ts';
import { wordsFor } from './words.ts';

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
  return (texts.length > MAX_VALUES ? firstItems(texts, MAX_VALUES - 1) : texts).map((text) => ({
    text: truncate(text, MAX_LABEL_CHARS),
    state: 'plain',
  }));
}

function successorOf({ env, display }: ServerState, { layout, controller }: Description): NodeId | null {
  if (display.next !== undefined) return display.next;
  if (layout === undefined || env.self === controller) return null;
  const members = env.servers.filter((id) => id !== controller);
  return members[members.indexOf(env.self) + 1] ?? (layout === 'ring' ? members[0]! : null);
}

export function ownStageView(description: Description, commands: CommandLanguage) {
  const { hasLog, layout, controller } = description;
  return defineStageView<State, Message, Durable, Observed>((words, language) => {
    const ownWords = wordsFor(description, language);
    const { own: strings, translate } = ownWords;
    const operations = keyValueOperations(words, commands);
    return {
      ...operations,
      ...(layout === 'chain' && { shape: 'chain', hub: controller }),
      server(record, id, { story }) {
        const [state, fields] = [memoryOf(record), fieldsOf(latestOf(record))];
        if (state === null) return { values: storedValues(words, fields) };
        const { badges = [] } = state.display;
        const values: readonly ShownValue[] = [
          ...storedValues(words, fields),
          ...badges.map((text) => ({ text: translate(text), state: 'plain' as const })),
          ...(isByzantine(state.env) ? [{ text: strings.byzantine.badge, state: 'wrong' as const }] : []),
        ];
        const isBare = !hasLog && !('data' in fields) && Object.keys(state.display).length === 0;
        const tally = story?.tallies[id];
        return {
          values: isBare ? [...firstVariables(strings, fields), ...values] : values,
          showsTimer: true,
          ...(state.display.role === 'leader' && !description.hasLeaders && { isInCharge: true }),
          next: successorOf(state, description),
          ...(tally && { counter: { ...tally, unit: 'server' } }),
        };
      },
      message(message) {
        const lie = lieLabel(message, ownWords);
        if (lie !== null) return { text: lie, isLie: true };
        if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
        const [command, another] = messageLabels.has(message) ? [] : commandsIn(message);
        const change = command === undefined || another !== undefined ? null : changeLabel(words, command);
        return change ?? { text: contentOf(message, ownWords) ?? message.type };
      },
    };
  });
}
