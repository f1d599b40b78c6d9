/** Follows what the network does to a run's messages, on behalf of the narrator. Its fields are replaced and never changed. */
import { packetsToFollow } from '#app/narration/rounds/action-text.ts';
import type { Beat } from '#app/narration/rounds/beats.ts';
import type { Fault } from '#app/narration/rounds/fault-text.ts';
import { isBuiltInScenario } from '#app/narration/rounds/outline.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { joinSentences } from '#base/prose.ts';
import type { PacketId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { isBufferOverflow, isOverLimit, type Moment, type Packet, type World } from '#model/world.ts';
import { isCopy, isLate, isOld, isRejected } from './arrivals.ts';
import { findWait, isTimeout, lookOf } from './awaited.ts';
import { disturbs, isUnhealthy } from './health.ts';
import { tellFullBuffer, tellLimit } from './limit.ts';
import { composeLine, type Finding, type NetworkLine, type ToldLoss } from './line.ts';
import type { Trail } from './trail.ts';

const MOST_REMEMBERED = 200;

const peerOf = (node: NodeId, { from, to }: Packet): NodeId | null => (from === node ? to : to === node ? from : null);

const sendsTo = ({ effects }: Moment, peer: NodeId | null): boolean =>
  effects.some((effect) => effect.type === 'send' && effect.to === peer);

export class NetworkWatch {
  private readonly voice: Voice;
  private trail: Trail | null = null;
  /** Whether the user has acted or has written the scenario. It is found out when it is first needed. */
  private isExperiment: boolean | undefined;
  /** The messages in flight that the user has sent or interfered with. Their arrival is always told. */
  private followed: readonly PacketId[] = [];
  /** The messages that were told as lost or held, until a round reports a retry between their nodes. */
  private missed: readonly Packet[] = [];
  private hasCopies = false;
  /** The kinds of copy and of late message that have had a round of their own. */
  private examples: readonly string[] = [];
  /** The latest narrated events. */
  private narrated: readonly number[] = [];
  private toldLosses: readonly ToldLoss[] = [];
  /** What was found out about the open round's events. */
  private findings: readonly Finding[] = [];
  private rounds = 0;
  /** The first event since the last round in which the lab's limit dropped a message. */
  private overflow: Moment | null = null;
  private lastOverflow: Moment | null = null;
  private firstOverflow: Moment | null = null;
  /** The first event in which a buffer was full. Later ones are not told. */
  private fullBuffer: Moment | null = null;
  private hasToldBuffer = false;
  /** It stays true after a repair, because late messages may still be in flight. */
  isDisturbed: boolean;
  /** Set if the current event delivers such a message. */
  arrival: 'copy' | 'late' | null = null;

  constructor(voice: Voice) {
    this.voice = voice;
    this.isDisturbed = isUnhealthy(voice.scenario.network, voice.scenario);
  }

  copy(): NetworkWatch {
    return Object.assign(new NetworkWatch(this.voice), this);
  }

  /** Makes this the current event. Returns true if it is the run's first with a full network, or with a full buffer. */
  read(moment: Moment, was: World, isManual: boolean): boolean {
    const { node, packet, choice, world, losses } = moment;
    const { trail, voice } = this;
    this.trail = { moment, earlier: trail };
    if (isManual) this.isExperiment = true;
    const isPlanned = node === null && packet === null && moment.refused === null && 'packet' in choice!;
    if (isManual || (isPlanned && this.addsRounds())) this.follow(moment, was);
    // Messages between attached programs take real time.
    if (node === null && voice.plugin.protocol.attached === undefined)
      this.isDisturbed ||= disturbs(moment, voice.scenario);
    if (this.isDisturbed) {
      this.hasCopies ||= world.network.duplicate > 0 || choice!.type === 'duplicate';
      if (node === null || packet === null || packet.reset === true) this.arrival = null;
      else this.arrival = this.hasCopies && isCopy(packet, trail) ? 'copy' : isLate(voice, moment) ? 'late' : null;
    }
    if (losses.length === 0) return false;
    if (losses.some(isBufferOverflow)) this.fullBuffer ??= moment;
    if (!losses.some(isOverLimit)) return this.fullBuffer === moment;
    this.overflow ??= moment;
    this.lastOverflow = moment;
    this.firstOverflow ??= moment;
    return this.firstOverflow === moment;
  }

  /** Returns the sentence for an overflow that gets a round of its own. The round's line does not repeat it. */
  takeOverflow(moment: Moment): string {
    const { network } = this.voice.strings;
    if (moment === this.firstOverflow) {
      this.overflow = null;
      return tellLimit(network, moment);
    }
    this.hasToldBuffer = true;
    return tellFullBuffer(network, moment);
  }

  /** A built-in scenario delays messages to arrange its story, so their arrivals would only distract. */
  addsRounds(): boolean {
    return (this.isExperiment ??= !isBuiltInScenario(this.voice));
  }

  follow(moment: Moment, was: World): void {
    const inFlight = this.followed.filter((id) => was.packets.some((packet) => packet.id === id));
    this.followed = [...inFlight, ...packetsToFollow(moment, was)];
    const choice = moment.choice!;
    if (choice.type === 'drop' || choice.type === 'hold')
      this.missed = [...this.missed, ...was.packets.filter(({ id }) => id === choice.packet)];
  }

  /** Stops following the messages that event `seq` sent. */
  unfollow(seq: number, { packets }: World): void {
    this.followed = this.followed.filter((id) => packets.some((packet) => packet.id === id && packet.seq !== seq));
  }

  missedBy(node: NodeId): readonly Packet[] {
    return this.missed.filter((packet) => peerOf(node, packet) !== null);
  }

  /** Whether the current event, a delivery, must be told even if its receiver ignores it. */
  awaitsArrival(was: World): boolean {
    return this.takeExample(was) || this.followed.includes(this.trail!.moment.packet!.id);
  }

  /** Whether the current event is the first to show how the protocol treats a copy, or a late message, of its kind. */
  private takeExample(was: World): boolean {
    const { arrival, voice } = this;
    const { moment } = this.trail!;
    if (arrival === null || !this.addsRounds() || !serversIn(was, voice.scenario).includes(moment.node!)) return false;
    const { message, seq, channel } = moment.packet!;
    const { kind } = lookOf(voice, message);
    const example = `${arrival} ${kind}`;
    if (kind === 'heartbeat' || kind === 'heartbeatReply' || this.examples.includes(example)) return false;
    if (kind === 'request' && !this.narrated.includes(seq)) return false;
    if (arrival === 'late' && (kind === 'client' || channel !== undefined || !isRejected(voice, moment, was)))
      return false;
    this.examples = [...this.examples, example];
    return true;
  }

  /** Examines the current event, which the open round narrates with this beat or with none. */
  examine(beat: Beat | null, isAwaited: boolean): void {
    if (beat?.line.retry)
      this.missed = this.missed.filter((one) => !sendsTo(beat.scene.moment, peerOf(beat.node, one)));
    if (beat !== null && this.hasWaitedInFullNetwork(beat)) this.overflow ??= this.lastOverflow;
    if (!this.isDisturbed && this.toldLosses.length === 0) return;
    const { voice, arrival } = this;
    const { moment, earlier } = this.trail!;
    this.narrated = [...this.narrated, moment.world.seq].slice(-MOST_REMEMBERED);
    const wait = beat !== null && isTimeout(voice, beat) ? findWait(voice, beat, earlier) : null;
    const isIntroduced = beat === null || beat.opening !== undefined;
    const isNotable = arrival === 'copy' ? !isIntroduced : arrival === 'late' && (isAwaited || isOld(moment, earlier));
    this.findings = [...this.findings, { moment, beat, wait, arrival: isNotable ? arrival : null }];
  }

  private hasWaitedInFullNetwork(beat: Beat): boolean {
    const { moment, was, node } = beat.scene;
    if (this.lastOverflow === null || moment.choice?.type !== 'fire' || !isTimeout(this.voice, beat)) return false;
    return was.nodes[node]!.timers[moment.choice.timer]!.set <= this.lastOverflow.world.now;
  }

  /** The line for the open round, if it ends in `world`. */
  lineAt(world: World, beats: readonly Beat[]): NetworkLine | null {
    const line = this.tellFindings(world, beats);
    if (!this.hasUntoldBuffer(world)) return line;
    const text = tellFullBuffer(this.voice.strings.network, this.fullBuffer!);
    return line === null ? { text } : { ...line, text: joinSentences([line.text, text]) };
  }

  private hasUntoldBuffer({ seq }: World): boolean {
    return !this.hasToldBuffer && this.fullBuffer !== null && this.fullBuffer.world.seq <= seq;
  }

  private tellFindings(world: World, beats: readonly Beat[]): NetworkLine | null {
    const { voice, findings, toldLosses, overflow } = this;
    const isFull = overflow !== null && overflow.world.seq <= world.seq;
    if (isFull && overflow === this.firstOverflow) return { text: tellLimit(voice.strings.network, overflow) };
    if (findings.length === 0 && !isFull) return null;
    return composeLine(voice, { world, beats, findings, toldLosses, isFull });
  }

  /** Returns the round's line, and remembers the losses that the round tells. */
  finishRound(world: World, beats: readonly Beat[], faults: readonly Fault[]): string | undefined {
    const round = ++this.rounds;
    const line = this.lineAt(world, beats);
    if (this.hasUntoldBuffer(world)) this.hasToldBuffer = true;
    if (this.findings.length > 0) this.findings = [];
    if (this.overflow !== null && this.overflow.world.seq <= world.seq)
      this.overflow = this.lastOverflow!.world.seq > world.seq ? this.lastOverflow : null;
    if (line === null && faults.length === 0) return undefined;
    const lost = line?.lost ?? [];
    const dropped = faults.flatMap(({ moment }) => moment.losses.filter(({ why }) => why === 'drop'));
    const told = [...lost, ...dropped.map(({ packet }) => packet)].map(({ id }) => ({ id, round }));
    this.toldLosses = [...this.toldLosses, ...told].slice(-MOST_REMEMBERED);
    // The retry of a retry is routine, or a very lossy link would never let the story end.
    if (lost.length > 0 && this.addsRounds() && !beats.some((beat) => beat.line.retry)) {
      const missed = lost.filter(({ from, to }) => isLinkOpen(world, from, to));
      this.missed = [...this.missed, ...missed].slice(-MOST_REMEMBERED);
    }
    return line?.text;
  }
}
