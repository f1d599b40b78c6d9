/** Decides which rounds take the headline during live Play. */
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Branch } from '#app/run/branch.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Round } from '#model/story.ts';
import type { NodeView } from '#model/view.ts';
import { isRoutine } from './routine.ts';
import { trafficIn } from './traffic.ts';

export interface Leader {
  readonly node: NodeId;
  readonly epoch: number;
}

/** The running servers that are shown in this tone. There are none in a subject without elections. */
function serversIn(tone: NodeView['tone'], { voice }: Reading, branch: Branch, seq: number): readonly Leader[] {
  if (voice.roundTable?.electsLeaders !== true) return [];
  const { world } = branch.moments[seq]!;
  return runningAmong(world, branch.scenario.servers).flatMap((node) => {
    const look = branch.plugin.views[voice.language].node(world.nodes[node]!, node);
    return look.tone === tone ? [{ node, epoch: look.epoch ?? 0 }] : [];
  });
}

/** The servers that think they lead at event `seq`, with the latest epoch first. */
export function leadersAt(reading: Reading, branch: Branch, seq: number): readonly Leader[] {
  return serversIn('leading', reading, branch, seq).toSorted((a, b) => b.epoch - a.epoch);
}

/** Whether an elected leader has yet to establish its epoch, as in ZAB's discovery phase. */
export function isProspective({ plugin, moments }: Branch, seq: number, node: NodeId): boolean {
  return plugin.protocol.leads(moments[seq]!.world.nodes[node]!.state) === null;
}

export function isLeaderless(reading: Reading, branch: Branch, seq: number): boolean {
  return reading.voice.roundTable?.electsLeaders === true && leadersAt(reading, branch, seq).length === 0;
}

/** Whether there is a majority without a leader. It ignores changes of membership, which is good enough for pacing. */
export function needsLeader(reading: Reading, branch: Branch, seq: number): boolean {
  const { servers } = branch.scenario;
  const { world } = branch.moments[seq]!;
  const hasMajority = (node: NodeId): boolean => 2 * contactsOf(world, node, servers).length > servers.length;
  const isLed = leadersAt(reading, branch, seq).some(({ node }) => hasMajority(node));
  return reading.voice.roundTable?.electsLeaders === true && !isLed && runningAmong(world, servers).some(hasMajority);
}

export function hasAction({ script }: Branch, round: Round): boolean {
  return script.some(([after]) => after + 1 >= round.from && after < round.to);
}

/** Under traffic, only the user's actions, faults, elections and new kinds of round are news. Otherwise, every round is. */
export function isNews(reading: Reading, branch: Branch, round: Round): boolean {
  if (trafficIn(branch.moments[round.to]!.world).length === 0) return true;
  if (hasAction(branch, round)) return true;
  // A candidate that is cut off keeps raising its term, so only its first attempt counts.
  const [before, after] = [round.from - 1, round.to].map((seq) =>
    JSON.stringify([leadersAt(reading, branch, seq), serversIn('seeking', reading, branch, seq).length > 0]),
  );
  if (before !== after || round.kind !== 'protocol') return true;
  // Now counts the clients' requests, whatever becomes of them. Without a leader, it is no news that they fail.
  const isAboutClients = beatsOfRounds.get(round)!.every(({ node }) => !branch.scenario.servers.includes(node));
  return !isAboutClients && !isLeaderless(reading, branch, round.to) && !isRoutine(reading, branch, round);
}
