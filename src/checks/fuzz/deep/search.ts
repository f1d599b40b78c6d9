/**
 * The state of one seed's search: how often it has seen each kind of step, and the runs that showed rare ones. Seeds
 * share nothing, and only events are counted, so a seed gives the same result on any machine.
 */
import { Rng } from '#base/rng.ts';
import { typeOfMessage } from '#checks/fuzz/packet-lines.ts';
import type { Effect, Millis, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { drawCluster, type Subject } from './cluster.ts';
import { Walk, type Watcher } from './walk.ts';

interface StepKind {
  /** How often it has occurred, or been continued from. */
  uses: number;
  /** A run that has just taken such a step. */
  walk: Walk | null;
}

/** Longer runs are not kept, because their failures would be hard to shrink. */
const MAX_KEPT_EVENTS = 3_000;
/** A kind of step is rare if it occurs at most once in this many events. */
const RARE_STEP_ODDS = 300;

export class Search implements Watcher {
  readonly rng: Rng;
  readonly fired: Set<string>;
  /** The events and the virtual time of all runs. What several runs have in common counts once. */
  events = 0;
  millis: Millis = 0;
  /** The kind of the latest step, unless that did nothing. */
  latest: StepKind | null = null;
  private readonly subject: Subject;
  private readonly kinds = new Map<number, StepKind>();
  /** The kinds that have a run. A single note counts as a kind too, because most rare combinations of notes are dull. */
  private readonly kept: { readonly steps: StepKind[]; readonly notes: StepKind[] } = { steps: [], notes: [] };
  private readonly codes = new Map<string, number>();

  constructor(subject: Subject, seed: number, fired: Set<string>) {
    this.subject = subject;
    this.rng = new Rng(seed);
    this.fired = fired;
  }

  /** Starts a new cluster. */
  start({ largestOf = 1, prefersDefaults = false } = {}): Walk {
    const clusters = Array.from({ length: largestOf }, () => drawCluster(this.subject, this.rng, prefersDefaults));
    const walk = new Walk(clusters.sort((a, b) => b.scenario.servers.length - a.scenario.servers.length)[0]!, this);
    walk.catchUp();
    return walk;
  }

  /** Continues a run from just after a rare step. */
  resume(): Walk {
    const kept = this.rng.once(3) ? this.kept.steps : this.kept.notes;
    if (kept.length === 0) return this.start();
    const rarest = Array.from({ length: 8 }, () => this.rng.pick(kept)).sort((a, b) => a.uses - b.uses)[0]!;
    rarest.uses += 1;
    return rarest.walk!.copy();
  }

  see(walk: Walk, moment: Moment, was: World): void {
    const { effects, world } = moment;
    this.latest = null;
    this.events += 1;
    this.millis += world.now - was.now;
    if (effects.length === 0 || walk.isOver) return;
    this.latest = this.kindOfMoment(walk, was, moment);
    this.count(this.latest, walk, this.kept.steps);
    for (const effect of effects)
      if (effect.type === 'note') this.count(this.kindAt(this.codeOf(effect.note)), walk, this.kept.notes);
  }

  private count(kind: StepKind, walk: Walk, kept: StepKind[]): void {
    kind.uses += 1;
    if (walk.world.seq > MAX_KEPT_EVENTS || !this.rng.once(kind.uses)) return;
    if (kind.walk === null) kept.push(kind);
    kind.walk = walk.copy();
  }

  /** Always true for a rare kind of step, and less often the more common it is. */
  isUnusual(kind: StepKind | null): boolean {
    return kind !== null && this.rng.below(kind.uses + 1) <= this.events / RARE_STEP_ODDS;
  }

  kindOfMoment(walk: Walk, was: World, { choice, node, packet, effects }: Moment): StepKind {
    return this.kindOf(walk, was, node!, packet === null ? choice!.type : typeOfMessage(packet.message), effects);
  }

  /** Steps are of one kind if they have the same input, notes and messages apart from their data, at a node in the same role. */
  kindOf(walk: Walk, was: World, node: NodeId, input: string, effects: readonly Effect<unknown, unknown>[]): StepKind {
    const seen: number[] = [];
    for (const effect of effects) {
      if (effect.type !== 'note' && effect.type !== 'send') continue;
      const code = this.codeOf(effect.type === 'note' ? effect.note : typeOfMessage(effect.message));
      if (!seen.includes(code)) seen.push(code);
    }
    const situation = (this.codeOf(input) >> 1) + Number(walk.leads(node, was));
    return this.kindAt(seen.reduce((all, code) => all ^ code, situation));
  }

  private kindAt(key: number): StepKind {
    if (!this.kinds.has(key)) this.kinds.set(key, { uses: 0, walk: null });
    return this.kinds.get(key)!;
  }

  /** Draws a number so that each doubling of `min` is equally likely. It avoids `**`, whose rounding depends on the engine. */
  span(min: number, max: number): number {
    const low = min << this.rng.below(Math.max(1, 31 - Math.clz32(max / min)));
    return low + this.rng.below(low + 1);
  }

  private codeOf(name: string): number {
    if (!this.codes.has(name)) this.codes.set(name, this.rng.below(1 << 30));
    return this.codes.get(name)!;
  }
}

/** Something that the search does to a run. */
export type Move = (search: Search, walk: Walk) => void;

/** Prefers a leader, the server that has just acted, and the one that the latest message is for. */
export function pickServer({ rng }: Search, walk: Walk): NodeId {
  const { servers } = walk.cluster.scenario;
  const any = rng.pick(servers);
  const receiver = walk.world.packets.findLast(({ to }) => servers.includes(to))?.to ?? any;
  const leaders = walk.leaders();
  return rng.pick([any, walk.busy, receiver, leaders.length > 0 ? rng.pick(leaders) : any]);
}

/** Picks any server if there is no leader. */
export function pickLeader(search: Search, walk: Walk): NodeId {
  const leaders = walk.leaders();
  return leaders.length > 0 ? search.rng.pick(leaders) : pickServer(search, walk);
}

/** How long a fault lasts: anything from one message delay to half of the subject's random test. */
export function drawDuration(search: Search, { cluster }: Walk): Millis {
  return search.span(20, cluster.duration / 2);
}
