/**
 * Finds out whether a retry is going to succeed, so that the attempt that matters is narrated.
 *
 * A node that keeps retrying without a result would produce rounds forever, so only its first two attempts are shown.
 * If several Paxos proposers cannot reach a quorum, two attempts are shown in all. In Raft, Paxos, ZAB and Paxos
 * Commit, an election or a ballot that is going to succeed is still narrated.
 */
import { movingPackets } from '#kernel/backlog.ts';
import { simulate } from '#app/run/simulate.ts';
import { isHalted } from '#model/slow-disk.ts';
import { linkId, type Moment, type World } from '#model/world.ts';
import type { Beat } from './beats.ts';
import type { Voice } from './voice.ts';

/** How far one attempt is followed. */
const MOST_EVENTS = 300;

const hasNote = ({ effects }: Moment, note: string): boolean =>
  effects.some((effect) => effect.type === 'note' && effect.note === note);

/** A message that is held, or that waits for a held link, a paused node or a disk, does not keep its attempt alive. */
const isInFlight = (world: World, events: ReadonlySet<number>): boolean =>
  movingPackets(world).some(
    ({ seq, held, from, to }) =>
      !held && events.has(seq) && !world.links[linkId(from, to)]?.held && !isHalted(world.nodes[to]),
  );

/** Follows the attempt's messages, and those that they cause, in the run as it would go on without the user. */
export function willSucceed(voice: Voice, { line, note, scene }: Beat): boolean {
  if (line.succeedsWith === undefined) return false;
  const caused = new Set([scene.world.seq]);
  if (!isInFlight(scene.world, caused)) return false;
  for (const moment of simulate(voice, scene.world)) {
    const { packet, world } = moment;
    // An event with the same note begins another attempt.
    if (packet !== null && caused.has(packet.seq) && !hasNote(moment, note)) {
      if (hasNote(moment, line.succeedsWith)) return true;
      caused.add(world.seq);
    }
    if (world.seq - scene.world.seq >= MOST_EVENTS || !isInFlight(world, caused)) break;
  }
  return false;
}
