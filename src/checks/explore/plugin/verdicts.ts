/**
 * Caches the observer's update and the properties' verdict for each step. The key is what they actually read: the
 * observations, the transition and any other nodes. Most steps read no other node, so few have to be checked again.
 * Timed properties are skipped, because time is not modelled.
 */
import { Memo } from '#checks/explore/memo.ts';
import { withCapacity } from '#checks/explore/pool.ts';
import type { ViolatedProperty } from '#checks/explore/space.ts';
import { changeKind, hasCase, isAffected } from '#checks/relevance.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Exemption, Property } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import type { Cluster } from './cluster.ts';
import type { Steps } from './steps.ts';
import { ValueKind } from './values.ts';

/** This many cases are enough to show that a property was exercised. */
export const MOST_CASES = 1_000;

/** A placeholder for the observations of a plugin that has none. */
const NOTHING = {};

/** Marks a question that needs no more input. */
const ANSWERED = -1;

/**
 * The words of a question: the index of the node to read next and, once it is answered, the observations and the
 * violation's number (0 for none).
 */
const READS = 0;
const OBSERVED = 1;
const VERDICT = 2;
const QUESTION = 3;

export class Verdicts {
  readonly observations: ValueKind<object>;
  /** Properties of the kind `sometimes` that were seen. */
  readonly sightings = new Map<string, Params>();
  /** How often each safety property had something to check, up to `MOST_CASES`. See `hasCase`. */
  readonly cases = new Map<string, number>();
  /** The violations, indexed by their number minus 1. */
  readonly breaches: ViolatedProperty[] = [];
  /** See `Property.atRest`. */
  readonly resting: readonly Property[];
  private readonly plugin: ProtocolPlugin;
  private readonly cluster: Cluster;
  private readonly steps: Steps;
  private readonly always: readonly Property[];
  private sometimes: readonly Property[];
  /** The safety properties whose cases are still being counted. */
  private rare: readonly Property[];
  /** `roots` maps (observed, transition) to the first question, and `branches` maps (question, record) to the next. */
  private readonly roots = new Memo();
  private readonly branches = new Memo();
  /**
   * A question's id is its offset in this array. A list of objects would be scanned repeatedly by the garbage
   * collector.
   */
  private questions: Int32Array = new Int32Array(256 * QUESTION);
  private written = 0;
  private readonly readNodes: ReadNodes;

  constructor(plugin: ProtocolPlugin, cluster: Cluster, steps: Steps) {
    this.plugin = plugin;
    this.cluster = cluster;
    this.steps = steps;
    this.observations = new ValueKind(cluster.values);
    this.resting = plugin.properties.filter(({ atRest }) => atRest);
    this.always = plugin.properties.filter(({ kind, timed, atRest }) => kind === 'always' && !timed && !atRest);
    this.rare = this.always;
    this.sometimes = plugin.properties.filter(({ kind }) => kind === 'sometimes');
    this.readNodes = new ReadNodes(cluster);
  }

  get bytes(): number {
    return this.observations.bytes + this.roots.bytes + this.branches.bytes + this.questions.byteLength;
  }

  /** How many steps were checked. */
  get size(): number {
    return this.written / QUESTION;
  }

  /** Returns the id of the observations. */
  observed(observed: unknown): number {
    return this.observations.id((this.cluster.searchConfig.forget?.(observed) ?? observed ?? NOTHING) as object);
  }

  private remembered(observed: number): unknown {
    const value = this.observations.value(observed);
    return Object.keys(value).length === 0 ? null : value;
  }

  /** Updates the observations that safety properties need. */
  observe(observed: unknown, moment: Moment, was: World): unknown {
    const { searchConfig } = this.cluster;
    return searchConfig.observe === undefined
      ? this.plugin.observer.observe(observed, moment, was)
      : searchConfig.observe(observed, moment, was);
  }

  /** Returns the id of the answer for this transition, given these observations and the nodes' records. */
  of(observed: number, transition: number, records: Int32Array, at: number): number {
    let question = this.roots.get(observed, transition);
    while (question >= 0) {
      const place = this.questions[question + READS]!;
      if (place === ANSWERED) return question;
      question = this.branches.get(question, records[at + place]!);
    }
    return this.checkTransition(observed, transition, records, at);
  }

  observedAfter(answer: number): number {
    return this.questions[answer + OBSERVED]!;
  }

  /** Returns 0 if all properties hold. */
  verdict(answer: number): number {
    return this.questions[answer + VERDICT]!;
  }

  /** The verdict for a transition that leaves no message in flight. Few do, so it is not cached. */
  atRest(observedAfter: number, transition: number, records: Int32Array, at: number): number {
    const [moment, was] = this.momentOf(transition, records, at);
    const observed = this.remembered(observedAfter);
    for (const property of this.resting) {
      if (!hasCase(property, moment, was, observed, observed)) continue;
      this.cases.set(property.name, Math.min(MOST_CASES, (this.cases.get(property.name) ?? 0) + 1));
      const params = property.check(moment, was, observed);
      if (params === null) continue;
      const exemption = property.exemption?.(params, observed, moment) ?? null;
      if (exemption === null) return this.breaches.push({ property: property.name, params });
      this.excuse(property.name, exemption);
    }
    return 0;
  }

  private momentOf(number: number, records: Int32Array, at: number): readonly [moment: Moment, was: World] {
    const { cluster, readNodes } = this;
    const { place, after, choice, packet, effects } = this.steps.transitions[number]!;
    readNodes.gather(records, at, place, after);
    const was = cluster.world(readNodes.before);
    const world: World = { ...was, seq: 1, nodes: readNodes.after };
    return [{ choice, node: cluster.nodes[place]!, packet, effects, losses: [], refused: null, world }, was];
  }

  private checkTransition(observed: number, number: number, records: Int32Array, at: number): number {
    const [moment, was] = this.momentOf(number, records, at);
    const next = this.observe(this.remembered(observed), moment, was);
    const verdict = this.check(moment, was, next);
    const answer = this.path(observed, number, records, at);
    // The nodes read while counting must not become part of the cache key.
    this.count(moment, was, next);
    this.questions[answer + READS] = ANSWERED;
    this.questions[answer + OBSERVED] = this.observed(next);
    this.questions[answer + VERDICT] = verdict;
    return answer;
  }

  private count(moment: Moment, was: World, observed: unknown): void {
    for (const property of this.rare) {
      if (!hasCase(property, moment, was, observed, observed)) continue;
      const count = (this.cases.get(property.name) ?? 0) + 1;
      this.cases.set(property.name, count);
      if (count === MOST_CASES) this.rare = this.rare.filter((other) => other !== property);
    }
  }

  /** Stores the chain of questions that led to the answer. */
  private path(observed: number, transition: number, records: Int32Array, at: number): number {
    let question = this.roots.get(observed, transition);
    if (question < 0) question = this.roots.set(observed, transition, this.newQuestion());
    for (const place of this.readNodes.read) {
      this.questions[question + READS] = place;
      const next = this.branches.get(question, records[at + place]!);
      question = next >= 0 ? next : this.branches.set(question, records[at + place]!, this.newQuestion());
    }
    return question;
  }

  private newQuestion(): number {
    this.questions = withCapacity(this.questions, this.written + QUESTION);
    this.written += QUESTION;
    return this.written - QUESTION;
  }

  /** Returns the violation number for the first violated property, in the plugin's order. */
  private check(moment: Moment, was: World, observed: unknown): number {
    const change = changeKind(moment, was);
    for (const property of this.sometimes) {
      if (!isAffected(property, change)) continue;
      const params = property.check(moment, was, observed);
      if (params === null) continue;
      this.sightings.set(property.name, params);
      const shown = property.failureOf?.(params, observed) ?? null;
      if (shown !== null) this.excuse(shown.property, shown.exemption);
      this.sometimes = this.sometimes.filter((other) => other !== property);
    }
    for (const property of this.always) {
      if (!isAffected(property, change)) continue;
      const params = property.check(moment, was, observed);
      if (params === null) continue;
      const exemption = property.exemption?.(params, observed, moment) ?? null;
      if (exemption === null) return this.breaches.push({ property: property.name, params });
      this.excuse(property.name, exemption);
    }
    return 0;
  }

  /** A failure without a guarantee does not end the search. `unguaranteedIn` reads it from the sightings. */
  private excuse(property: string, { kind }: Exemption): void {
    if (!this.sightings.has(property)) this.sightings.set(property, { exemptedBy: kind });
  }
}

/** The nodes before and after a step, wrapped so that reads are recorded. */
class ReadNodes {
  readonly before: World['nodes'];
  readonly after: World['nodes'];
  /** The indices of the other nodes that were read, in order of first access. */
  readonly read: number[] = [];
  private readonly cluster: Cluster;
  private readonly records: number[] = [];
  private acting = 0;
  private next = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.before = this.watched((place) => this.records[place]!);
    this.after = this.watched((place) => (place === this.acting ? this.next : this.records[place]!));
  }

  gather(records: Int32Array, at: number, acting: number, next: number): void {
    this.read.length = 0;
    this.cluster.nodes.forEach((_, place) => {
      this.records[place] = records[at + place]!;
    });
    this.acting = acting;
    this.next = next;
  }

  private watched(recordAt: (place: number) => number): World['nodes'] {
    const look = (place: number): NodeRecord => {
      if (place !== this.acting && !this.read.includes(place)) this.read.push(place);
      return this.cluster.live(recordAt(place));
    };
    return Object.defineProperties(
      {},
      Object.fromEntries(this.cluster.nodes.map((id, place) => [id, { enumerable: true, get: () => look(place) }])),
    );
  }
}
