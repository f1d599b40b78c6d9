/** Finds the messages on which a quorum rests. A decision that is drawn without them would seem to need fewer servers. */
import { groupOf } from '#app/narration/rounds/beat-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversOf } from '#model/servers.ts';
import { linkId } from '#model/world.ts';
import type { Excerpt } from './excerpt.ts';
import type { Mark } from './marks.ts';
import type { Message } from './messages.ts';

/** The events at which they arrive. A heartbeat's response is among them if it makes up for a lost acknowledgement. */
export function findCountedArrivals(
  excerpt: Excerpt,
  messages: readonly Message[],
  decisions: readonly Mark[],
): ReadonlySet<number> {
  const beats = excerpt.rounds.flatMap((round) => (round.isFolded ? [] : round.beats));
  const received = messages.filter(({ fate }) => fate === 'received').sort((a, b) => a.ended - b.ended);
  const byLink = Map.groupBy(received, ({ from, to }) => linkId(from, to));
  const arrivals = new Set<number>();
  const counting = beats.filter((beat) => beat.line.quorum !== undefined || endsCount(excerpt, beat));
  for (const { seq, node } of [...decisions, ...counting]) {
    const members = countedBy(excerpt, node, seq - 1);
    if (members.length === 0) for (const { ended } of findEqualResponses(received, seq)) arrivals.add(ended);
    for (const member of members) {
      const isCountedAt = (event: number): boolean => countedBy(excerpt, node, event).includes(member);
      const last = byLink.get(linkId(member, node))?.findLast(({ ended }) => ended < seq && !isCountedAt(ended - 1));
      if (last !== undefined && isCountedAt(last.ended)) arrivals.add(last.ended);
    }
  }
  for (const beat of counting.filter(({ node, seq }) => countedBy(excerpt, node, seq - 1).length === 0))
    for (const { ended } of findTalliedRequests(byLink, beat)) arrivals.add(ended);
  return arrivals;
}

/** A round may tell only what a node does with its quorum, as when ZAB's leader starts to synchronise. */
function endsCount(excerpt: Excerpt, { node, seq, scene }: Beat): boolean {
  if (scene.moment.packet === null) return false;
  const after = countedBy(excerpt, node, seq);
  return countedBy(excerpt, node, seq - 1).some((member) => !after.includes(member));
}

/** Unsolicited messages, such as ZAB's votes and FOLLOWERINFO, have no counter. Each sender's latest one counts. */
function findTalliedRequests(byLink: ReadonlyMap<string, readonly Message[]>, beat: Beat): readonly Message[] {
  const members = beat.line.quorum?.(beat.params, groupOf([beat]))?.nodes ?? [];
  const counts = ({ ended, kind, packet }: Message): boolean =>
    ended <= beat.seq && kind === 'request' && !packet.reset;
  return members.flatMap((member) => {
    const requests = byLink.get(linkId(member, beat.node))?.filter(counts) ?? [];
    if (beat.scene.moment.packet !== null) return requests.slice(-1);
    // While a node waits for its timer, further copies of a vote add nothing.
    const latest = JSON.stringify(requests.at(-1)?.packet.message);
    return requests.find(({ packet }) => JSON.stringify(packet.message) === latest) ?? [];
  });
}

/** A learner shows no counter. It counts each sender's first response that equals the one that arrives at event `seq`. */
function findEqualResponses(received: readonly Message[], seq: number): readonly Message[] {
  const last = received.find(({ ended }) => ended === seq);
  if (last?.kind !== 'reply') return [];
  const equal = received.filter(({ to, ended, content }) => to === last.to && ended < seq && content === last.content);
  return [...Map.groupBy(equal, ({ from }) => from).values()].map(([first]) => first!);
}

/** The page makes a new layout after every round, and a server's summary can take as long as reading its log. */
const knownCounts = cachedPerObject(() => new Map<string, readonly NodeId[]>());

/** The servers in the node's counter after event `seq`. */
function countedBy({ branch, stage, tracks }: Excerpt, node: NodeId, seq: number): readonly NodeId[] {
  const record = branch.moments[seq]!.world.nodes[node];
  if (record === undefined || !serversOf(branch).includes(node)) return [];
  const known = knownCounts(tracks);
  const key = `${seq} ${node}`;
  if (!known.has(key)) {
    const { counter } = stage.server(record, node, branch.checkStates[seq]!.observed);
    known.set(key, [...(counter?.nodes ?? []), ...(counter?.old?.nodes ?? [])]);
  }
  return known.get(key)!;
}
