/**
 * Traces a lost value: finds the messages that carried it towards the server that is missing it, and what happened to
 * each. The lab does not know what a program's messages mean, so it assumes that a field carries values if it never
 * contains anything else.
 */
import type { Branch } from '#app/run/branch.ts';
import { canonical } from '#base/fingerprint.ts';
import { items } from '#base/sequence.ts';
import type { Verdict } from '#checks/properties.ts';
import type { Language } from '#model/language.ts';
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import { linkId, type Moment, type Packet } from '#model/world.ts';
import { trailStrings, type TrailFate } from './strings/en.ts';

/** `seq` is the event that the line refers to, or null. */
export interface TrailLine {
  readonly text: string;
  readonly seq: number | null;
}

export interface ValueTrail {
  readonly title: string;
  readonly lines: readonly TrailLine[];
}

type Body = { readonly [field: string]: Plain };
type Sent = Packet<{ readonly type: string; readonly body: Body }>;

interface Journey {
  readonly packet: Sent;
  readonly fate: TrailFate;
  /** The event at which the message arrived or was lost, or else the one at which it was sent. */
  readonly seq: number;
}

/** The maximum number of messages listed. */
const SHOWN = 6;

const OF_VALUES = ['NothingLost', 'NoRecordLost', 'NoRecordSkipped'];

/** Explains a violation in a run of attached programs. Returns null if there is no missing value to trace. */
export function valueTrail(branch: Branch, { property, seq, params }: Verdict, language: Language): ValueTrail | null {
  if (!OF_VALUES.includes(property) && (property !== 'CounterAddsUp' || 'bounds' in params)) return null;
  const strings = trailStrings[language];
  const moments = branch.moments.slice(0, seq + 1);
  const journeys = journeysIn(moments, branch.scenario.clients);
  const listed = (some: readonly Journey[]): readonly TrailLine[] => [
    ...some.slice(0, SHOWN).map(({ packet: { id, message, sent }, fate, seq: at }) => ({
      text: strings.message(id, message.type, sent, fate),
      seq: at,
    })),
    ...(some.length > SHOWN ? [{ text: strings.more(some.length - SHOWN), seq: null }] : []),
  ];
  const crashes = (since: (node: NodeId) => number | undefined, say: (node: NodeId, at: Millis) => string) =>
    moments.flatMap(({ choice, world }) =>
      choice?.type === 'crash' && world.seq > (since(choice.node) ?? Infinity)
        ? [{ text: say(choice.node, world.now), seq: world.seq }]
        : [],
    );
  const server = params['server'] as NodeId;
  if (property === 'CounterAddsUp') {
    // A counter's total does not show which additions it includes.
    const missed = journeys.filter(({ packet, fate }) => packet.to === server && fate.kind !== 'arrived');
    const servers = (node: NodeId) => (branch.scenario.servers.includes(node) ? 0 : undefined);
    const crashed = crashes(servers, strings.crashed);
    const lines = [
      ...listed(missed),
      ...crashed.slice(0, SHOWN),
      ...(crashed.length > SHOWN ? [{ text: '…', seq: null }] : []),
    ];
    return lines.length === 0 ? null : { title: strings.missed(server), lines };
  }
  const operations = items(branch.histories[seq]!.operations);
  const { command, invoked } = operations.find(({ op }) => op === params['by'])!;
  const value = canonical(params['value']);
  const added = new Map<string, number>();
  for (const one of operations.toReversed()) {
    const { message, element, msg } = (one.command as { readonly body: Body }).body;
    added.set(canonical(message ?? element ?? msg), one.invoked.seq);
  }
  const origin = (command as { readonly server: NodeId }).server;
  const carriers = carriersOf(journeys, value, added);
  /** The event at which each node first received the value. */
  const holders = new Map([[origin, invoked.seq]]);
  for (const { packet, fate, seq: at } of carriers.toSorted((a, b) => a.seq - b.seq))
    if (fate.kind === 'arrived' && !holders.has(packet.to)) holders.set(packet.to, at);
  const direct = carriers.filter(({ packet }) => packet.to === server);
  const isReached = holders.has(server);
  const stranded = carriers.filter(({ packet }) => !holders.has(packet.to));
  const others = [...holders.keys()].filter((node) => node !== origin);
  return {
    title: strings.title(value),
    lines: [
      { text: strings.origin(origin, String(params['by']), invoked.at), seq: invoked.seq },
      ...(direct.length > 0 ? listed(direct) : isReached ? [] : [{ text: strings.notSent(server, others), seq: null }]),
      ...(direct.length > 0 || isReached ? [] : listed(stranded)),
      ...crashes((node) => (isReached && node !== server ? undefined : holders.get(node)), strings.crashedWithIt).slice(
        0,
        SHOWN,
      ),
    ],
  };
}

/** Returns the journeys of all messages between servers, in the order they were sent. */
function journeysIn(moments: readonly Moment[], clients: readonly NodeId[]): readonly Journey[] {
  const journeys: Journey[] = [];
  /** For each link, the delivered packets that were sent later than all those delivered before them. */
  const leading = new Map<string, Packet[]>();
  for (const { packet, losses, world } of moments) {
    const { seq, now } = world;
    for (const loss of losses)
      journeys.push({ packet: loss.packet as Sent, fate: { kind: 'lost', why: loss.why }, seq });
    if (packet === null || losses.some((loss) => loss.packet === packet)) continue;
    const link = linkId(packet.from, packet.to);
    const arrivals = leading.get(link) ?? [];
    leading.set(link, arrivals);
    const overtakenBy = arrivals[arrivals.findLastIndex((other) => other.seq <= packet.seq) + 1]?.id ?? null;
    if (overtakenBy === null) arrivals.push(packet);
    journeys.push({ packet: packet as Sent, fate: { kind: 'arrived', after: now - packet.sent, overtakenBy }, seq });
  }
  const { packets, links } = moments.at(-1)!.world;
  for (const packet of packets) {
    const isHeld = packet.held || links[linkId(packet.from, packet.to)]?.held === true;
    journeys.push({ packet: packet as Sent, fate: { kind: isHeld ? 'held' : 'in-flight' }, seq: packet.seq });
  }
  return journeys
    .filter(({ packet }) => !clients.includes(packet.from) && !clients.includes(packet.to))
    .sort((a, b) => a.packet.seq - b.packet.seq);
}

/** `added` maps each value's canonical text to the event at which a client first sent it. */
function carriersOf(
  journeys: readonly Journey[],
  value: string,
  added: ReadonlyMap<string, number>,
): readonly Journey[] {
  const since = added.get(value) ?? 0;
  const otherPlaces = new Set<string>();
  const candidates: (readonly [Journey, readonly string[]])[] = [];
  for (const journey of journeys) {
    const { message, seq } = journey.packet;
    const { type: _, msg_id: __, in_reply_to: ___, ...fields } = message.body;
    const places: string[] = [];
    visit(fields, message.type, /^[[{]/.test(value), (place, text) => {
      if (!(added.get(text)! < seq)) otherPlaces.add(place);
      else if (text === value && seq > since) places.push(place);
    });
    if (places.length > 0) candidates.push([journey, places]);
  }
  const sure = candidates.filter(([, places]) => places.some((place) => !otherPlaces.has(place)));
  // A store may use the same message field for values, offsets and counters.
  return (sure.length > 0 ? sure : candidates).map(([journey]) => journey);
}

/** Calls `see` with the path and canonical text of each nested value, including lists and maps if `wholes` is set. */
function visit(value: Plain, place: string, wholes: boolean, see: (place: string, text: string) => void): void {
  if (value === null || typeof value !== 'object') {
    see(place, typeof value === 'number' ? String(value) : canonical(value));
    // Some programs encode lists as strings.
    if (typeof value === 'string')
      for (const [digits] of value.matchAll(/(?<![\w.])\d+(?![\w.])/g)) see(`${place}"`, digits);
    return;
  }
  if (wholes) see(place, canonical(value));
  if (Array.isArray(value)) {
    for (const item of value as readonly Plain[]) visit(item, `${place}[]`, wholes, see);
    return;
  }
  for (const [key, field] of Object.entries(value as Body)) {
    const isNumber = /^-?\d+$/.test(key);
    if (isNumber) see(`${place}{}`, key);
    visit(field, `${place}.${isNumber ? '' : key}`, wholes, see);
  }
}
