/** Composes the line below a round's sentence, which says what the network or a clock has to do with it. */
import { shownSentences } from '#app/narration/rounds/beat-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import { describeMessages, nameOf } from '#app/narration/rounds/fault-text.ts';
import type { MessageGroup } from '#app/narration/rounds/strings/en-network.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { joinSentences } from '#base/prose.ts';
import type { PacketId } from '#model/ids.ts';
import { linkId, type Moment, type Packet, type World } from '#model/world.ts';
import type { Wait } from './awaited.ts';

export interface Finding {
  readonly moment: Moment;
  readonly beat: Beat | null;
  readonly wait: Wait | null;
  readonly arrival: 'copy' | 'late' | null;
}

export interface ToldLoss {
  readonly id: PacketId;
  readonly round: number;
}

export interface NetworkLine {
  readonly text: string;
  /** The messages whose loss it tells for the first time. */
  readonly lost?: readonly Packet[];
}

interface OpenRound {
  readonly world: World;
  readonly beats: readonly Beat[];
  readonly findings: readonly Finding[];
  readonly toldLosses: readonly ToldLoss[];
  /** Whether the lab's limit has dropped messages since the previous round. */
  readonly isFull: boolean;
}

const MOST_SENTENCES = 2;
/** Messages of more types than this are only counted. */
const MOST_TYPES = 2;

/** Causes come first. A loss that does not fit is reported at the timeout that it causes. */
export function composeLine(voice: Voice, round: OpenRound): NetworkLine | null {
  const { network } = voice.strings;
  const notable = round.findings.filter(({ moment, wait, arrival }) => wait || arrival || moment.losses.length > 0);
  if (notable.length === 0 && !round.isFull) return null;
  const shown = new Set(shownSentences(voice, round.beats).flatMap(({ beats }) => beats));
  const findings = notable.filter(({ beat }) => beat === null || shown.has(beat));
  const waits = findings.flatMap(({ wait }) => wait ?? []);
  const lost = findings
    .flatMap(({ moment }) => moment.losses.flatMap(({ packet, why }) => (why === 'loss' ? [packet] : [])))
    .filter((packet) => !waits.some((wait) => wait.lost.includes(packet)));
  const causes = [...(round.isFull ? [{ text: network.stillFull }] : []), ...tellWaits(voice, waits, round)];
  const losses = describe(voice, lost).map((group): MessageGroup => ({ ...group, which: 'justSent' }));
  const tellsLosses = causes.length === 0 ? losses.length > 0 : losses.length === 1;
  const sentences: readonly NetworkLine[] = [
    ...causes,
    ...tellArrival(
      voice,
      findings.findLast(({ arrival }) => arrival !== null),
    ),
    ...(tellsLosses ? [{ text: network.lost(losses), lost }] : []),
  ].slice(0, MOST_SENTENCES);
  if (sentences.length === 0) return null;
  return { text: joinSentences(sentences.map(({ text }) => text)), lost: sentences.flatMap((one) => one.lost ?? []) };
}

/** `named` are the messages of the line's earlier sentences. */
function describe(voice: Voice, packets: readonly Packet[], named: readonly Packet[] = []): readonly MessageGroup[] {
  const groups = [...Map.groupBy(packets, (packet) => nameOf(voice, packet)).values()];
  const resemblesNamed = (packet: Packet): boolean =>
    named.some(
      (one) => one.from === packet.from && one.to === packet.to && nameOf(voice, one) === nameOf(voice, packet),
    );
  return (groups.length > MOST_TYPES ? [packets] : groups).map((group): MessageGroup => {
    const messages = describeMessages(voice, group);
    return group.some(resemblesNamed) ? { ...messages, which: 'further' } : messages;
  });
}

function tellWaits(voice: Voice, waits: readonly Wait[], { world, toldLosses }: OpenRound): readonly NetworkLine[] {
  if (waits.length === 0) return [];
  const { network } = voice.strings;
  const tell = (
    packets: readonly Packet[],
    named: readonly Packet[],
    say: (messages: readonly MessageGroup[]) => string,
  ): NetworkLine[] => (packets.length === 0 ? [] : [{ text: say(describe(voice, packets, named)) }]);
  const roundOf = ({ id }: Packet): number | undefined => toldLosses.find((told) => told.id === id)?.round;
  const lost = [...new Set(waits.flatMap((wait) => wait.lost))];
  const fresh = lost.filter((packet) => roundOf(packet) === undefined);
  const rounds = [...new Set(lost.flatMap((packet) => roundOf(packet) ?? []))].toSorted((a, b) => a - b);
  const sayLost = fresh.length > 0 ? network.wereLost : network.neverArrived;
  const pending = [...new Set(waits.flatMap((wait) => wait.pending))];
  // By the end of the round, they may have arrived, or the node may have closed their connection.
  const isPast = pending.some((packet) => !world.packets.includes(packet));
  const held = pending.filter((one) => one.held || world.links[linkId(one.from, one.to)]?.held === true);
  const moving = pending.filter((packet) => !held.includes(packet));
  const clock = waits.find((wait) => wait.clock !== null)?.clock;
  const fates = [
    ...(clock ? [{ text: network.clock(clock.node, clock.rate, clock.waited) }] : []),
    ...tell(lost, [], (messages) => sayLost(messages, rounds)).map((line) => ({ ...line, lost: fresh })),
    ...tell(held, lost, (messages) => network.held(messages, isPast)),
    ...tell(moving, [...lost, ...held], (messages) => network.inFlight(messages, isPast)),
  ];
  const moment = waits.find(({ lateRequest }) => lateRequest)?.lateRequest;
  return fates.length > 0 ? fates : tellArrival(voice, moment && { moment, arrival: 'late' });
}

function tellArrival(voice: Voice, found: Pick<Finding, 'moment' | 'arrival'> | undefined): readonly NetworkLine[] {
  if (found === undefined) return [];
  const { network } = voice.strings;
  const packet = found.moment.packet!;
  const { from, to, sent } = packet;
  const type = nameOf(voice, packet);
  const age = found.moment.world.now - sent;
  return [{ text: found.arrival === 'copy' ? network.wasCopy(type, from, to) : network.old(type, from, to, age) }];
}
