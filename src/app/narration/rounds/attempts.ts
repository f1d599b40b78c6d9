/**
 * Finds out whether a retry is going to succeed, so that the attempt that matters is narrated.
 *
 * A node that keeps retrying without a result would produce rounds forever, so only its first two attempts are shown.
 * If several Paxos proposers cannot reach a quorum, two attempts are shown in all. In Raft, Paxos, ZAB and Paxos
 * Commit, an election or a ballot that is going to succeed is still narrated.
 */
import { movingPackets } from '#kernel/backlog.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { linkId, type Moment, type World } from '#model/world.ts';
import type { Beat } from './beats.ts';
import type { Voice } from './voice.ts';

/** How far one attempt is followed. */
const MOST_EVENTS = 300;

const hasNote = ({ effects }: Moment, note: string): boolean =>
  effects.some((effect) => effect.type === 'note' && effect.note === note);

/** A message that is held, or that waits for a held link or a paused node, does not keep its attempt alive. */
const isInFlight = (world: World, events: ReadonlySet<number>): boolean =>
  movingPackets(world).some(
    ({ seq, held, from, to }) =>
      !held && events.has(seq) && !world.links[linkId(from, to)]?.held && world.nodes[to]?.status !== 'paused',
  );

/** Follows the attempt's messages, and those that they cause, in the run as it would go on without the user. */
export function willSucceed({ plugin, scenario }: Voice, { line, note, scene }: Beat): boolean {
  if (line.succeedsWith === undefined) return false;
  const schedule = clockScheduler(scenario);
  let { world } = scene;
  const caused = new Set([world.seq]);
  while (world.seq - scene.world.seq < MOST_EVENTS && isInFlight(world, caused)) {
    const next = schedule(world);
    if (next === null) return false;
    const moment = apply(plugin.protocol, scenario, world, next[1], next[0]);
    world = moment.world;
    // An event with the same note begins another attempt.
    if (moment.packet === null || !caused.has(moment.packet.seq) || hasNote(moment, note)) continue;
    if (hasNote(moment, line.succeedsWith)) return true;
    caused.add(world.seq);
  }
  return false;
}
