/**
 * Decides whether a beat is narrated. Three things are not: a surplus response, something that was already told since the
 * last fault, and a node's third retry without a result, together with whatever that retry sets off. A retry that is
 * going to succeed is always narrated. Once the run repeats itself, only the ends of requests are.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { isPartOfBacklog, type Moment, type Packet } from '#model/world.ts';
import { isReply, type Beat } from './beats.ts';

/** How often one node's retry is narrated while nothing is achieved. */
const RETRIES_TOLD = 2;
/** The same for steps that are not retries. */
const REPEATS_TOLD = 6;
/** How many beats are remembered. The limit keeps checkpoints small in long runs. */
const MOST_REMEMBERED = 500;

const typeOf = ({ message }: Packet): unknown => (message as { readonly type?: unknown } | null)?.type;

/** Whether a node stores the last of a sender's requests that waited for it, which shows how far it has caught up. */
function endsBacklog({ node, owner }: Beat, moment: Moment): boolean {
  if (owner === node || !isPartOfBacklog(moment)) return false;
  const { packet, world, effects } = moment;
  if (!effects.some(({ type }) => type === 'persist' || type === 'write')) return false;
  return !world.packets.some(
    (other) => other.due < world.now && other.from === owner && other.to === node && typeOf(other) === typeOf(packet!),
  );
}

export class Freshness {
  /** What was narrated, and whether a fault makes it worth telling again. */
  private told = new Map<string, boolean>();
  /** How often each node's note was narrated since the last result. The bare note marks that any node told it. */
  private attempts = new Map<string, number>();
  /** The notes that have ever been narrated. It is replaced instead of changed. */
  private notes: ReadonlySet<string> = new Set();
  /** The event at which each node last took a step of its own. */
  private movedOn = new Map<NodeId, number>();
  /** The events whose messages stem from a retry that was not told. */
  private echoes = new Set<number>();
  /** How many steps have undone progress since the last fault or request. */
  private setbacks = 0;
  /** How many more of them mean that the run is repeating itself. With one left, a retry is narrated only once. */
  private setbacksLeft = Infinity;
  private lastResultAt: Millis = 0;
  /** How many hopeless steps were narrated since the last fault or request. */
  private hopelessSteps = 0;
  /** The nodes whose retries were left out since the last result or fault. */
  retrying = new Set<NodeId>();
  /** On a bad network, responses can still arrive after a timeout, and a resent request may be the first to get through. */
  isDisturbed = false;

  copy(): Freshness {
    const copy = new Freshness();
    copy.told = new Map(this.told);
    copy.attempts = new Map(this.attempts);
    copy.movedOn = new Map(this.movedOn);
    copy.echoes = new Set(this.echoes);
    copy.retrying = new Set(this.retrying);
    copy.setbacks = this.setbacks;
    copy.setbacksLeft = this.setbacksLeft;
    copy.lastResultAt = this.lastResultAt;
    copy.hopelessSteps = this.hopelessSteps;
    copy.isDisturbed = this.isDisturbed;
    copy.notes = this.notes;
    return copy;
  }

  /** Call this for every step of a node, with the beats of the open round. Returns the beat if it is narrated. */
  filter(beat: Beat | null, moment: Moment, open: readonly Beat[], willSucceed: (beat: Beat) => boolean): Beat | null {
    const { packet, effects } = moment;
    // A workload's requests are not choices, so the narrator does not note them.
    if (this.setbacks > 0 && effects.some(({ type }) => type === 'invoke')) this.noteRequest();
    const isEcho = packet !== null && this.echoes.has(packet.seq);
    if (beat === null) return isEcho ? this.leaveOut(moment) : null;
    if (this.isSilenced(beat)) return null;
    if (!isEcho && this.continuesRound(beat, moment, open)) return this.accept(beat, moment);
    if (!isEcho && this.isSurplus(beat, moment)) return null;
    const isRepeat = (isEcho && this.isKnownEcho(beat)) || this.isTold(beat) || this.isWornOut(beat);
    if (!isRepeat) return this.accept(beat, moment);
    if (willSucceed(beat)) {
      this.attempts.clear();
      return this.accept(beat, moment);
    }
    if (beat.line.retry) this.retrying.add(beat.node);
    const isResent = this.isDisturbed && packet === null && this.isTold(beat);
    return isResent ? null : this.leaveOut(moment);
  }

  isFirst(beat: Beat): boolean {
    return !this.notes.has(beat.note) && !this.isSilenced(beat);
  }

  isTold({ node, key }: Beat): boolean {
    return this.told.has(`${node} ${key}`);
  }

  /** Whether the run is repeating itself, or the line has had its only turn. */
  private isSilenced(beat: Beat): boolean {
    return (this.setbacksLeft <= 0 && !isReply(beat)) || (beat.line.once === true && this.isTold(beat));
  }

  /** A later event of the open round always counts, so that a count is never out of date. */
  private continuesRound(beat: Beat, { packet }: Moment, open: readonly Beat[]): boolean {
    const isOwnRepeat = beat.line.weight !== 'detail' && packet === null && this.isTold(beat);
    return !isOwnRepeat && open.some(({ key }) => key === beat.key);
  }

  /** Whether it is a response for a node that has moved on. */
  private isSurplus(beat: Beat, moment: Moment): boolean {
    if (beat.line.weight !== 'detail' || moment.packet === null) return false;
    return (this.movedOn.get(beat.owner) ?? 0) > moment.packet.seq && !endsBacklog(beat, moment);
  }

  /** Of what an untold retry sets off, only results and new kinds of step are narrated. */
  private isKnownEcho({ line: { weight }, note }: Beat): boolean {
    return weight === 'detail' || (weight === 'step' && this.attempts.has(note));
  }

  private isWornOut(beat: Beat): boolean {
    const { weight, retry, isHopeless } = beat.line;
    if (isHopeless && this.hopelessSteps >= RETRIES_TOLD) return true;
    const retriesTold = this.setbacksLeft === 1 ? 1 : RETRIES_TOLD;
    return weight !== 'result' && this.attemptsAt(beat) >= (retry ? retriesTold : REPEATS_TOLD);
  }

  /** After a fault, anything that involves other nodes may turn out differently. */
  noteFault(): void {
    for (const [key, isWorthRepeating] of this.told) if (isWorthRepeating) this.told.delete(key);
    this.echoes.clear();
    this.noteRequest();
    this.retrying.clear();
  }

  /** A new request makes the same steps worth telling again, even if the previous one got nowhere. */
  noteRequest(): void {
    this.hopelessSteps = 0;
    this.forgetSetbacks();
    this.attempts.clear();
  }

  /** The setbacks so far do not show that the run is repeating itself. */
  forgetSetbacks(): void {
    this.setbacks = 0;
    this.setbacksLeft = Infinity;
  }

  private attemptsAt({ node, note }: Beat): number {
    return this.attempts.get(`${node} ${note}`) ?? 0;
  }

  /** Records a beat that is narrated. */
  accept(beat: Beat, { effects, world, choice }: Moment): Beat {
    const { node, note, line } = beat;
    // A node has not moved on if it repeats its step for a further peer, or has merely run out of time.
    const isImpatient = this.isDisturbed && choice!.type === 'fire';
    if (line.weight !== 'detail' && !isImpatient && !this.isTold(beat)) this.movedOn.set(node, world.seq);
    const isWorthRepeating = line.once ?? (line.weight === 'detail' || effects.some(({ type }) => type === 'send'));
    this.told.set(`${node} ${beat.key}`, isWorthRepeating);
    if (this.told.size > MOST_REMEMBERED) this.told.delete(this.told.keys().next().value!);
    this.attempts.set(`${node} ${note}`, this.attemptsAt(beat) + 1).set(note, 0);
    if (!this.notes.has(note)) this.notes = new Set([...this.notes, note]);
    if (line.isHopeless) this.hopelessSteps += 1;
    if (world.now - this.lastResultAt >= (line.lastingMs ?? Infinity)) this.forgetSetbacks();
    else if (line.endsAfter !== undefined)
      this.setbacksLeft = Math.min(this.setbacksLeft - 1, line.endsAfter - ++this.setbacks);
    if (line.weight === 'result') {
      this.lastResultAt = world.now;
      this.attempts.clear();
      this.retrying.clear();
    }
    return beat;
  }

  private leaveOut({ world, effects }: Moment): null {
    if (!effects.some(({ type }) => type === 'send')) return null;
    this.echoes.add(world.seq);
    if (this.echoes.size > MOST_REMEMBERED + world.packets.length)
      this.echoes = new Set(world.packets.map(({ seq }) => seq).filter((seq) => this.echoes.has(seq)));
    return null;
  }
}
