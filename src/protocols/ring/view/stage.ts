/** The leaderless store on the stage: each server's colour, status and counter, and the words on messages. */
import { keyCount, toObject, valueAt } from '#base/key-table.ts';
import type { Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import { seatColour } from '#model/panels/server-ring.ts';
import type { Clock } from '#model/world.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations, type OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { defineStageView, labelFor, valueLabel } from '#protocols/shared/kit/view/stage.ts';
import type { Item } from '#protocols/shared/conflicts/node/items.ts';
import { statusOf, versionOf } from '#protocols/ring/node/membership.ts';
import { ruleOn } from '#protocols/ring/node/rules.ts';
import { numberSetting, quorumOf, racksIn } from '#protocols/ring/node/settings.ts';
import type { Durable, Message, RingMessage, ServerState, Slots, State } from '#protocols/ring/node/state.ts';
import { ringStageViewStrings } from '#protocols/ring/strings/stage.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { contents, memoryOf, type Disk } from '#protocols/ring/verify/records.ts';
import { valuesOf } from './evidence.ts';

export const ringStageView = defineStageView<State, Message, Durable, RingObserved>((words, language) => {
  const strings = ringStageViewStrings[language];
  const operations = keyValueOperations(words, ringCommands);
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record, id, { servers, versions }) {
      const state = memoryOf(record);
      const status = statusOf(contents(record)?.ring ?? {}, id);
      const open = Object.values(state?.requests ?? {}).find(({ answered }) => !answered);
      // A small server's tag is needed for its role.
      const tag = state === null || status !== 'normal' ? {} : tagOf(state, record.clock, language);
      return {
        role: strings.roles[status],
        ...tag,
        values: copiesOn(contents(record), versions, language),
        colour: status === 'gone' ? null : seatColour(servers.indexOf(id)),
        isInCharge: status === 'joining',
        ...(open !== undefined && {
          counter: {
            unit: open.kind === 'get' ? 'reply' : 'ack',
            nodes: Object.keys(open.heard),
            need: quorumOf(state!.env, open.kind),
            of: Math.max(numberSetting(state!.env, 'copies'), Object.keys(open.heard).length),
          },
        }),
      };
    },
    message(message) {
      if (!isClientCall(message) && !isClientAnswer(message)) return messageLabel(message, operations, language);
      // Only the response to a read has a context.
      const isEmptyRead = 'context' in message && 'result' in message && message.result === null;
      return isEmptyRead ? { text: strings.noValue } : clientMessageLabel(words, operations, message);
    },
  };
});

/** The tag on a server, for the settings and faults that its place on the ring does not show. */
function tagOf(
  { env, disk }: ServerState,
  { rate, at, reading }: Clock,
  language: Language,
): Pick<NodeSummary, 'detail' | 'isDetailRack'> {
  const strings = ringStageViewStrings[language];
  if (!ruleOn(env, 'newer-ring')) return { detail: strings.ringVersion(versionOf(disk.ring)) };
  const offsetMs = Math.round(reading - at);
  if (rate === 1 && offsetMs !== 0)
    return { detail: strings.clock(offsetMs > 0 ? '+' : '−', Math.abs(offsetMs) / 1_000) };
  const rack = racksIn(env).get(env.self);
  return rack === undefined ? {} : { detail: strings.rack(rack), isDetailRack: true };
}

/** `home` is the server for which the copy is kept, if it is a hint. */
function copyLabel(key: string, item: Item | null, home: string | null, language: Language): Label {
  const strings = ringStageViewStrings[language];
  const value = valuesOf(item).join(', ');
  const label = value === '' ? { text: strings.deleted(key) } : valueLabel(sharedStageStrings[language], key, value);
  return home === null ? label : { ...label, text: strings.hint(label.text, home) };
}

/** A server starts with many keys, so they are counted, and only those that were written during the run are listed. */
function copiesOn(disk: Disk, written: RingObserved['versions'], language: Language): readonly ShownValue[] {
  if (disk === null) return [];
  const list = (slots: Slots, home: string | null): readonly ShownValue[] =>
    Object.entries(toObject(slots))
      .filter(([key]) => valueAt(written, key) !== undefined)
      .map(([key, { item }]) => ({ ...copyLabel(key, item, home, language), state: 'settled' }));
  const count = keyCount(disk.store);
  return [
    ...(count === 0 ? [] : [{ text: ringStageViewStrings[language].keys(count), state: 'none' as const }]),
    ...list(disk.store, null),
    ...Object.entries(disk.hints).flatMap(([home, slots]) => list(slots, home)),
  ];
}

function messageLabel(message: RingMessage, operations: OperationLabels, language: Language): Label | null {
  const [words, strings] = [sharedStageStrings[language], ringStageViewStrings[language]];
  switch (message.type) {
    case 'Forward':
      return operations.request(message.request.command);
    case 'ForwardOk':
      return { text: message.done ? strings.handled : strings.inProgress };
    case 'Put':
      return copyLabel(message.key, message.item, message.home, language);
    case 'Handoff':
      return copyLabel(message.key, message.item, message.home ?? null, language);
    case 'Repair':
      return copyLabel(message.key, message.item, null, language);
    case 'PutOk':
    case 'HandoffOk':
      return { text: words.stored };
    case 'Get':
      return { text: words.change.read(message.key) };
    case 'GetOk': {
      const value = valuesOf(message.item).join(', ');
      return value === '' ? { text: strings.hasNothing } : labelFor(strings.has(value), value);
    }
    case 'Fetch':
      return { text: strings.fetch };
    case 'Exchange':
      return message.items.length === 1
        ? copyLabel(...message.items[0]!, null, language)
        : { text: strings.keys(message.items.length) };
    case 'Stream':
      return { text: strings.keys(message.items.length) };
    case 'Compare':
      return { text: strings.compare };
    default:
      return null;
  }
}
