/** A handwritten state space with named states and listed edges, for testing the model checker. */
import { Interner } from '#checks/explore/intern.ts';
import type { ViolatedProperty, Space, Successors } from '#checks/explore/space.ts';
import type { Plain, Params } from '#model/protocol.ts';

export interface ToyEdge {
  readonly from: string;
  readonly to: string;
  readonly action: string;
  /** The property that the step violates. */
  readonly violates?: string;
}

export interface Toy {
  readonly first: readonly string[];
  readonly edges: readonly ToyEdge[];
  /** States that violate a property by themselves. */
  readonly bad?: { readonly [state: string]: string };
  /** Actions that are exempt from fairness. */
  readonly unfair?: readonly string[];
  shape?(state: string): string;
}

export class ToySpace implements Space {
  readonly width = 1;
  readonly names = new Interner<string>();
  readonly pools = [this.names];
  readonly columns = [this.names];
  readonly bytes = 0;
  private readonly toy: Toy;
  private readonly actions = new Interner<string>();
  private readonly shapes = new Interner<string>();
  private readonly breaches = new Interner<ViolatedProperty>();
  private readonly edges = new Map<string, ToyEdge[]>();

  constructor(toy: Toy) {
    this.toy = toy;
    for (const edge of toy.edges) this.edges.set(edge.from, [...(this.edges.get(edge.from) ?? []), edge]);
  }

  begin(out: Successors): void {
    for (const name of this.toy.first) this.put(out, name, 0, 0);
  }

  expand(states: Int32Array, at: number, out: Successors): void {
    for (const { to, action, violates } of this.edges.get(this.names.value(states[at]!)) ?? []) {
      this.put(out, to, this.actions.id(action), violates === undefined ? 0 : this.verdict(violates));
    }
  }

  check(states: Int32Array, at: number): number {
    const property = this.toy.bad?.[this.names.value(states[at]!)];
    return property === undefined ? 0 : this.verdict(property);
  }

  describe(_states: Int32Array, _at: number, action: number): string {
    return this.actions.value(action);
  }
  breach(verdict: number): ViolatedProperty {
    return this.breaches.value(verdict - 1);
  }
  sightings(): ReadonlyMap<string, Params> {
    return new Map();
  }
  coverage(): ReadonlyMap<string, number> {
    return new Map();
  }
  show(states: Int32Array, at: number): Plain {
    return this.names.value(states[at]!);
  }
  owner(states: Int32Array, at: number): number {
    return this.names.hash(states[at]!);
  }
  fair(action: number): boolean {
    return !(this.toy.unfair ?? []).includes(this.actions.value(action));
  }

  shape(states: Int32Array, at: number): number {
    const name = this.names.value(states[at]!);
    return this.shapes.id(this.toy.shape?.(name) ?? name);
  }

  private put(out: Successors, name: string, action: number, verdict: number): void {
    const at = out.add(action, verdict);
    out.words[at] = this.names.id(name);
  }

  private verdict(property: string): number {
    return this.breaches.id({ property, params: {} }) + 1;
  }
}
