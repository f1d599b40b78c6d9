/** The messages of an excerpt, in the stage's words. */
import type { Arrow } from '#app/play/tracks/tracks.ts';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { messageName, startsWithName } from '#app/plugins/notation.ts';
import type { NodeId } from '#model/protocol.ts';
import type { MessageView } from '#model/view.ts';
import type { Loss, Packet } from '#model/world.ts';
import type { Excerpt } from './excerpt.ts';

interface Look {
  /** The protocol's name for it, or '' if the text says as much. */
  readonly name: string;
  /** Its content, or '' if the name says as much. */
  readonly text: string;
  readonly colour: string;
  /** A heartbeat, or another message that the stage draws as a dot. */
  readonly isQuiet: boolean;
}

export interface Message extends Look, Pick<MessageView, 'type' | 'kind' | 'answer'> {
  readonly packet: Packet;
  /** A response's fields as text, or ''. Responses with the same label, such as "stored", can answer different requests. */
  readonly content: string;
  /** A request that a server sent because a timer fired. */
  readonly isTimed: boolean;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The event that sent it, and the one at which it arrived or was lost. The latter is Infinity while it is in flight. */
  readonly sent: number;
  readonly ended: number;
  readonly fate: 'received' | 'in-flight' | Loss['why'];
}

export const isLost = ({ fate }: Message): boolean => fate !== 'received' && fate !== 'in-flight';

export const reachesLane = ({ fate }: Message): boolean => fate === 'received' || fate === 'down';

export const isResponse = ({ kind }: Message): boolean => kind === 'reply' || kind === 'heartbeatReply';

/** The page makes a new layout after every round, mostly of the same messages. */
const looks = new WeakMap<Arrow, Look>();

/** The messages that are in flight at the excerpt's start or are sent up to event `until`, in the order of sending. */
export function listMessages(excerpt: Excerpt, until: number): readonly Message[] {
  const { branch, tracks, start, horizon } = excerpt;
  const timeOf = (seq: number): number => branch.moments[seq]!.world.now;
  const messages: Message[] = [];
  tracks.arrows.visit(timeOf(start - 1), timeOf(until), (arrow) => {
    const { packet, type, kind, answer, began, end } = arrow;
    if (began > until || (end !== null && end.seq < start)) return;
    const look = looks.get(arrow) ?? lookOf(excerpt, arrow);
    looks.set(arrow, look);
    const hasEnded = end !== null && end.seq <= horizon;
    // A notice of a lost connection vanishes if its receiver closes the connection first.
    if (!hasEnded && packet.reset && !branch.moments[horizon]!.world.packets.some(({ id }) => id === packet.id)) return;
    const ended = hasEnded ? end.seq : Infinity;
    const fate = hasEnded ? end.why : 'in-flight';
    messages.push({
      packet,
      content: kind === 'reply' ? JSON.stringify(packet.message) : '',
      isTimed: kind === 'request' && branch.moments[packet.seq]!.choice?.type === 'fire',
      from: packet.from,
      to: packet.to,
      sent: packet.seq,
      ended,
      fate,
      type,
      kind,
      answer,
      ...look,
    });
  });
  return messages.sort((a, b) => a.sent - b.sent);
}

function lookOf({ stage, tracks, language }: Excerpt, { packet, type, kind, label, epoch }: Arrow): Look {
  if (packet.reset) return { name: '', text: label, colour: 'var(--warn)', isQuiet: stage.hasQuietResets === true };
  const colour = epochInk(tracks.view.coloursMeanServers === true ? null : epoch);
  if (kind === 'heartbeat' || kind === 'heartbeatReply')
    return { name: label === '' ? type : '', text: label, colour, isQuiet: true };
  const text = stage.message(packet.message)?.text ?? '';
  const isQuiet = text === '';
  if (kind === 'client') return { name: '', text: text || messageName(type, language), colour, isQuiet };
  if (!startsWithName(text, type)) return { name: type, text, colour, isQuiet };
  return text.length > type.length ? { name: '', text, colour, isQuiet } : { name: type, text: '', colour, isQuiet };
}
