/**
 * Chooses the messages that get an arrow: those that are new or narrated, with their causes, their responses and the
 * rest of their broadcasts. A heartbeat is drawn only if it has a visible effect.
 */
import { isLost, isResponse, type Message } from './messages.ts';

export interface Emphasis {
  /** The events that a round narrates, or that decide something. */
  readonly narrated: ReadonlySet<number>;
  /** The events that change the look of a lane. */
  readonly changes: ReadonlySet<number>;
  /** The arrivals that a later quorum counts. */
  readonly counted: ReadonlySet<number>;
  readonly isFolded: (seq: number) => boolean;
}

interface Chosen {
  readonly arrows: readonly Message[];
  /** The arrows that repeat an earlier one and lead to nothing new. */
  readonly repeats: ReadonlySet<Message>;
}

interface Relations {
  readonly causeOf: (message: Message) => Message | undefined;
  readonly responsesTo: (message: Message) => readonly Message[];
  readonly broadcastOf: (message: Message) => readonly Message[];
}

export function chooseMessages(sent: readonly Message[], emphasis: Emphasis): Chosen {
  const relations = relate(sent);
  const { shown, repeats } = findNews(sent, emphasis, relations);
  // The set grows while it is read, so the added messages bring their own context.
  for (const message of shown) for (const other of contextOf(message, emphasis, relations)) shown.add(other);
  const arrows = sent.filter((message) => shown.has(message));
  for (const message of arrows.toReversed()) {
    const cause = relations.causeOf(message);
    if (cause === undefined || repeats.has(message)) continue;
    for (const other of relations.broadcastOf(cause)) {
      repeats.delete(other);
      for (const response of relations.responsesTo(other)) repeats.delete(response);
    }
  }
  return { arrows, repeats: new Set(arrows.filter((message) => repeats.has(message))) };
}

/** Such a message is drawn only if it leads to something. Periodic work that no round mentions is one kind. */
export function isBackground(
  { isQuiet, isTimed, packet, sent, fate }: Message,
  { narrated, changes }: Emphasis,
): boolean {
  if (isQuiet) return true;
  return packet.reset ? fate !== 'in-flight' : isTimed && !narrated.has(sent) && !changes.has(sent);
}

function relate(sent: readonly Message[]): Relations {
  const receivedAt = new Map(sent.filter(({ fate }) => fate === 'received').map((one) => [one.ended, one]));
  const sentAt = Map.groupBy(sent, (message) => message.sent);
  return {
    causeOf: (message) => receivedAt.get(message.sent),
    responsesTo: ({ fate, ended }) => (fate === 'received' ? (sentAt.get(ended)?.filter(isResponse) ?? []) : []),
    broadcastOf: (message) => sentAt.get(message.sent)!.filter(({ type }) => type === message.type),
  };
}

function findNews(
  sent: readonly Message[],
  emphasis: Emphasis,
  { causeOf }: Relations,
): { readonly shown: Set<Message>; readonly repeats: Set<Message> } {
  const { narrated, changes, counted, isFolded } = emphasis;
  const shown = new Set<Message>();
  const repeats = new Set<Message>();
  const seen = new Set<string>();
  const narratedContents = new Set<string>();
  for (const message of sent) {
    const { from, to, name, text, colour, kind, fate, ended } = message;
    const matters = narrated.has(ended) || changes.has(ended) || counted.has(ended);
    const hasEffect = fate === 'drop' || (fate === 'received' && matters);
    if (hasEffect) shown.add(message);
    // A timer may send a narrated message to a further server, as Raft's leader does for a slow follower.
    const content = [from, name, text].join('\n');
    if (narrated.has(message.sent) && !message.isQuiet && !message.packet.reset) narratedContents.add(content);
    if (isBackground(message, emphasis) && !narratedContents.has(content)) continue;
    const cause = causeOf(message);
    // A response that waited for the disk has no cause.
    const answers = kind === 'reply' && (cause?.name ?? message.content);
    const key = [from, to, name, text, colour, isLost(message), answers].join('\n');
    const isNew = !seen.has(key);
    seen.add(key);
    const followsNews = cause !== undefined && shown.has(cause) && narrated.has(cause.sent);
    if ((isNew || followsNews || narrated.has(message.sent)) && !isFolded(message.sent)) shown.add(message);
    const isRepeat = !isNew && (kind === 'request' || (cause !== undefined && repeats.has(cause)));
    if (isRepeat && !hasEffect && fate === 'received' && !narrated.has(message.sent)) repeats.add(message);
  }
  return { shown, repeats };
}

/** The messages without which a drawn one would mislead. */
function* contextOf(message: Message, { isFolded }: Emphasis, relations: Relations): Generator<Message> {
  const cause = relations.causeOf(message);
  if (cause !== undefined && !isFolded(cause.sent) && (!cause.isQuiet || isResponse(message))) yield cause;
  if (message.isQuiet) return;
  const responses = isFolded(message.ended) ? [] : relations.responsesTo(message);
  yield* [...responses, ...relations.broadcastOf(message)].filter(({ isQuiet }) => !isQuiet);
}
