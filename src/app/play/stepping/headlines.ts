/** Decides which rounds take the headline during live Play. */
import { shownSentences } from '#app/narration/rounds/beat-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Branch } from '#app/run/branch.ts';
import { WriterFinder } from '#checks/summary/writer.ts';
import type { NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Round } from '#model/story/story.ts';
import type { NodeView } from '#model/view.ts';
import type { World } from '#model/world.ts';
import { newStepsIn } from './routine.ts';
import { trafficIn } from './traffic.ts';

export interface Leader {
  readonly node: NodeId;
  readonly epoch: number;
}

/** The running servers that are shown in this tone. There are none in a subject without elections. */
function serversWithTone(tone: NodeView['tone'], { voice }: Reading, world: World): readonly Leader[] {
  if (voice.roundTable?.electsLeaders !== true) return [];
  return runningAmong(world, serversIn(world, voice.scenario)).flatMap((node) => {
    const look = voice.plugin.views[voice.language].node(world.nodes[node]!, node);
    return look.tone === tone ? [{ node, epoch: look.epoch ?? 0 }] : [];
  });
}

/** The servers that think they lead at event `seq`, with the latest epoch first. */
export function leadersAt(reading: Reading, branch: Branch, seq: number): readonly Leader[] {
  return serversWithTone('leading', reading, branch.moments[seq]!.world).toSorted((a, b) => b.epoch - a.epoch);
}

/** Whether an elected leader has yet to establish its epoch, as in ZAB's discovery phase. */
export function isProspective({ plugin, moments }: Branch, seq: number, node: NodeId): boolean {
  return plugin.protocol.leads(moments[seq]!.world.nodes[node]!.state) === null;
}

export function isLeaderless(reading: Reading, world: World): boolean {
  return reading.voice.roundTable?.electsLeaders === true && serversWithTone('leading', reading, world).length === 0;
}

/** Whether a quorum lacks a leader that can commit writes. */
function needsLeader({ voice: { plugin, scenario, roundTable } }: Reading, world: World): boolean {
  if (roundTable?.electsLeaders !== true) return false;
  const finder = new WriterFinder(plugin, scenario);
  return finder.writerIn(world) === null && finder.hasQuorum(world);
}

/** Whether a quorum, or a server that can reach one, has yet to find its leader. */
export function awaitsLeader(reading: Reading, world: World): boolean {
  const finder = new WriterFinder(reading.voice.plugin, reading.voice.scenario);
  const seeking = serversWithTone('seeking', reading, world);
  return needsLeader(reading, world) || seeking.some(({ node }) => finder.reachesQuorum(world, node));
}

export function hasAction({ script }: Branch, round: Round): boolean {
  return script.some(([after]) => after + 1 >= round.from && after < round.to);
}

/**
 * Under traffic, only the user's actions, elections, and faults with their consequences are news. Otherwise, every round
 * but a probe's is. The round may end beyond the branch, if it is the next one.
 */
export function isNews(reading: Reading, branch: Branch, round: Round): boolean {
  if (round.kind !== 'protocol' || hasAction(branch, round)) return true;
  const beats = beatsOfRounds.get(round)!;
  if (beats.length > 0 && beats.every(({ isProbe }) => isProbe)) return false;
  const was = branch.moments[round.from - 1]!.world;
  const world = beats.at(-1)?.scene.world ?? was;
  if (trafficIn(world).length === 0 || round.key === 'event' || round.chapter !== undefined) return true;
  // A candidate that is cut off keeps raising its term, so only its first attempt counts.
  const [before, after] = [was, world].map((one) =>
    JSON.stringify([
      serversWithTone('leading', reading, one).map(({ node }) => node),
      serversWithTone('seeking', reading, one).length > 0,
    ]),
  );
  if (before !== after) return true;
  // Retries are only part of a wait. So are responses to the traffic, and whatever the servers do without a leader.
  const isWaiting = ({ line, scene }: Beat): boolean =>
    line.retry === true ||
    trafficIn(world).some((client) => client === scene.moment.packet?.from) ||
    isLeaderless(reading, world) ||
    needsLeader(reading, world);
  const steps = newStepsIn(reading, branch, round).filter((step) => step.line.isConsequence || !isWaiting(step));
  return steps.some((step) => shownSentences(reading.voice, beats).some((shown) => shown.beats.includes(step)));
}
