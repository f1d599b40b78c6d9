/**
 * Computes a message's position at a virtual time from its send time, its due time and its fate. A held message stays
 * where it was held, and a lost message travels to its end point and fades out there.
 */
import { isAttached, type Branch } from '#app/run/branch.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { firstIndex } from '#base/binary-search.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Millis } from '#model/protocol.ts';
import { isBlockedByDisk, isHalted } from '#model/slow-disk.ts';
import { isStopped, linkId, type Link, type Loss, type Packet, type World } from '#model/world.ts';

export interface Flight {
  readonly packet: Packet;
  /** The fraction of the lane at which the message stops. It is 1 if the message arrives. */
  readonly stop: number;
  readonly held: boolean;
  /** When and why the message was lost, or null if it is in flight. */
  readonly lost: { readonly at: Millis; readonly why: Loss['why'] } | null;
}

type Lived = Pick<Branch, 'moments' | 'script' | 'plugin'>;

/** How long a lost message takes to fade out, in virtual milliseconds. */
export const FADE: Millis = 40;
/** How long a message may still be travelling after its loss was decided, in virtual milliseconds. */
const HORIZON_MS: Millis = 400;
const LOOK_BACK = 400;
/** The fraction of the lane at which a cut link stops messages, just before the scissors. */
const CUT = 0.42;
/** The distance between queued marks, as a fraction of the lane. */
const QUEUE = 0.1;
/** The earliest position in a queue, so that a long queue does not extend behind the sender. */
const FIRST = 0.04;

/** Returns all messages that are visible at a moment. */
export function flightsAt(branch: Lived, cursor: number): readonly Flight[] {
  return [...inFlight(branch, cursor), ...recentLosses(branch, cursor)];
}

/** Returns a message's progress from 0 to 1. */
export function fractionAt({ packet, stop }: Flight, time: Millis): number {
  return Math.min(stop, travelled(packet, time));
}

/** Returns 1 while the message is in flight, falling to 0 after it is lost. */
export function opacityAt({ lost }: Flight, time: Millis): number {
  return lost === null ? 1 : Math.max(0, Math.min(1, 1 - (time - lost.at) / FADE));
}

/** For reduced motion, a message has only three positions: sent, in flight and arrived. */
export function fractionWithoutMotion(flight: Flight, time: Millis): number {
  const fraction = fractionAt(flight, time);
  return fraction >= flight.stop ? flight.stop : fraction <= 0 ? 0 : Math.min(0.5, flight.stop);
}

function inFlight(branch: Lived, cursor: number): readonly Flight[] {
  const { world } = branch.moments[cursor]!;
  const queues = new Map<string, number>();
  const place = (link: string) => {
    const before = queues.get(link) ?? 0;
    queues.set(link, before + 1);
    return before;
  };
  return world.packets
    .filter(({ from, to }) => from !== to)
    .map((packet): Flight => {
      const id = linkId(packet.from, packet.to);
      const link = world.links[id];
      if (packet.held)
        return {
          packet,
          stop: travelled(
            packet,
            since(branch, cursor, packet, ({ packets }) => packets.includes(packet)),
          ),
          held: true,
          lost: null,
        };
      if (link?.held === true)
        return {
          packet,
          stop: Math.max(FIRST, onHeldLink(branch, cursor, packet, link) - QUEUE * place(id)),
          held: true,
          lost: null,
        };
      if (isStopped(world, packet))
        return { packet, stop: Math.max(FIRST, CUT - QUEUE * place(id)), held: false, lost: null };
      const receiver = world.nodes[packet.to];
      if (packet.due > world.now || !isHalted(receiver)) return free(packet);
      // A message that waits for a disk stops short of its server, which brings its label there too.
      const ahead = place(id) + Number(isBlockedByDisk(receiver));
      return { packet, stop: Math.max(FIRST, 1 - QUEUE * ahead), held: false, lost: null };
    });
}

/** Returns the same object from moment to moment, so that a message that only moves is not re-rendered. */
const free = cachedPerObject((packet: Packet): Flight => ({ packet, stop: 1, held: false, lost: null }));

/** Messages that were in flight when the link was held stay where they were; later ones gather in the middle. */
function onHeldLink(branch: Lived, cursor: number, packet: Packet, link: Link): number {
  const id = linkId(packet.from, packet.to);
  const heldAt = since(branch, cursor, link, ({ links }) => links[id] === link);
  return packet.sent >= heldAt ? 0.5 : travelled(packet, heldAt);
}

const known = new WeakMap<Packet | Link, Millis>();

/**
 * Returns the time at which this object first appeared. Worlds share unchanged objects, so its identity is enough to
 * find it.
 */
function since(branch: Lived, cursor: number, thing: Packet | Link, isIn: (world: World) => boolean): Millis {
  const remembered = known.get(thing);
  if (remembered !== undefined) return remembered;
  const first = firstIndex(cursor, (seq) => isIn(branch.moments[seq]!.world));
  const { now } = branch.moments[first]!.world;
  known.set(thing, now);
  return now;
}

/** Manual deliveries and timeouts take no time, so each of them clears the earlier losses. */
function recentLosses(branch: Lived, cursor: number): readonly Flight[] {
  const { moments } = branch;
  const { now } = moments[cursor]!.world;
  const flights: Flight[] = [];
  for (let i = cursor; i > Math.max(0, cursor - LOOK_BACK) && moments[i]!.world.now > now - HORIZON_MS; i--) {
    const { losses, world } = moments[i]!;
    for (const loss of losses) {
      const flight = lostFlight(loss, world.now);
      if (flight.lost!.at + FADE > now && loss.packet.from !== loss.packet.to) flights.push(flight);
    }
    if (isManualStep(branch, i)) break;
  }
  return flights;
}

/** Whether the event is a delivery or a timeout that the user chose. Finishing a disk sync is neither. */
export function isManualStep(branch: Lived, seq: number): boolean {
  // In an attached run, the script also holds everything that the programs do.
  const script = isAttached(branch) ? [] : branch.script;
  const [after, , choice] = script[firstIndex(script.length, (index) => script[index]![0] >= seq - 1)] ?? [];
  if (after !== seq - 1) return false;
  if (choice?.type !== 'fire') return choice?.type === 'deliver';
  const syncs = pendingSyncsIn(branch.plugin, branch.moments[after]!.world);
  return !syncs.some(({ node, timer }) => node === choice.node && timer === choice.timer);
}

const ended = new WeakMap<Loss, Flight>();

/**
 * A message that is lost when it is sent ends halfway, or just before a cut. One that is lost later ends where it was,
 * and one whose receiver is down ends at the receiver's border.
 */
function lostFlight(loss: Loss, decided: Millis): Flight {
  const { packet, why } = loss;
  const stop =
    why === 'down'
      ? 1
      : decided <= packet.sent
        ? why === 'cut' || why === 'reset'
          ? CUT
          : 0.5
        : travelled(packet, decided);
  const flight = ended.get(loss) ?? {
    packet,
    stop,
    held: false,
    lost: { at: Math.max(decided, packet.sent + stop * (packet.due - packet.sent)), why },
  };
  ended.set(loss, flight);
  return flight;
}

function travelled({ sent, due }: Packet, time: Millis): number {
  return due <= sent ? 1 : Math.max(0, Math.min(1, (time - sent) / (due - sent)));
}
