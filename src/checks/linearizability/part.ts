/** The search of one independent part of a history, within a budget that all parts share. */
import { Machine } from './machine.ts';
import type { Model } from './model.ts';
import type { Operation } from './pairing.ts';
import { Search } from './search.ts';

/** The number of configurations tried, and the limit. */
export interface Budget {
  steps: number;
  /** Lowered to `steps` when memory runs out. */
  limit: number;
}

/** Interruptible work. It returns null if the budget runs out. */
export type Work<T> = Generator<void, T | null>;

/** The number of configurations between interruptions. With long values, that takes a few milliseconds. */
export const SLICE = 16;

/** A search that holds more than this ends like one that has used up its configurations. */
export const MOST_SEARCH_BYTES = 800_000_000;
/** The share of the guided search, in configurations per operation. */
const GUIDED_STEPS = 300;

/**
 * An `exact` search reaches every possible state. A `pruned` one leaves out operations of unknown outcome that no order
 * needs. A `merged` one also lets one state represent all those that the operations cannot distinguish.
 */
export type Precision = 'exact' | 'pruned' | 'merged';

export class Part {
  /** Null until it is known. */
  verdict: boolean | null = null;
  /** Indices into the history's operations. */
  readonly places: readonly number[];
  private readonly model: Model;
  private readonly operations: readonly Operation[];
  private search: Search;
  /** The guided search, while it runs ahead of the complete one. */
  private guided: Search | null = null;

  private constructor(model: Model, places: readonly number[], operations: readonly Operation[], search: Search) {
    this.model = model;
    this.places = places;
    this.operations = operations;
    this.search = search;
  }

  /** Prepares a part in two slices, each of which takes a few milliseconds for ten thousand operations. */
  static *opening(general: Model, all: readonly Operation[], places: readonly number[]): Generator<void, Part> {
    const operations = places.map((place) => all[place]!);
    const model = general.specialize?.(operations) ?? general;
    const machine = new Machine(model, operations);
    yield;
    const part = new Part(model, places, operations, new Search(model, operations, true, machine));
    if (model.approaches !== undefined && operations.some((one) => one.return === null && !model.reads(one)))
      part.guided = new Search(model, operations, true, machine, true);
    return part;
  }

  advance(budget: Budget): void {
    const { guided } = this;
    if (guided === null) {
      this.verdict = slice(this.search, budget, 'advance');
      return;
    }
    const verdict = slice(guided, budget, 'advance');
    if (verdict === true) [this.search, this.verdict] = [guided, true];
    if (verdict !== null || guided.steps > GUIDED_STEPS * this.operations.length) this.guided = null;
  }

  /** The position of the first return that the search has not got past, or Infinity if it has passed all. */
  stuckAt(): number {
    const place = this.search.returns[this.search.reached];
    return place === undefined ? Infinity : this.operations[place]!.return!;
  }

  /** The positions of its operations' returns, in order. */
  returns(): readonly number[] {
    return this.search.returns.map((place) => this.operations[place]!.return!);
  }

  /** The order that was found, as indices into the history's operations. */
  order(): readonly number[] {
    return this.search.found().map((place) => this.places[place]!);
  }

  /** The operations as they were just after this return, when later ones were still pending. */
  upTo(end: number): readonly Operation[] {
    return this.operations
      .filter(({ call }) => call < end)
      .map((one) => (one.return === null || one.return <= end ? one : withoutReturn(one)));
  }

  /** Creates a search of a subset or an earlier version of its operations. For `focus`, see `Encoding.focusedOn`. */
  searchOf(operations: readonly Operation[], precision: Precision = 'merged', focus?: Operation): Search {
    const encoding = focus && this.model.encoding?.focusedOn(focus);
    const model = encoding ? { ...this.model, encoding } : this.model;
    return new Search(model, operations, precision !== 'exact', new Machine(model, operations, precision === 'merged'));
  }
}

/** The operation as it was before it returned. */
export function withoutReturn(operation: Operation): Operation {
  return { ...operation, outcome: 'unknown', answered: null, return: null };
}

/** Searches in slices, for one order or for all of them. */
export function* searchWithin(search: Search, budget: Budget, how: 'advance' | 'exhaust' = 'advance'): Work<boolean> {
  while (budget.steps < budget.limit) {
    const verdict = slice(search, budget, how);
    if (verdict !== null) return verdict;
    yield;
  }
  return null;
}

function slice(search: Search, budget: Budget, how: 'advance' | 'exhaust'): boolean | null {
  const before = search.steps;
  const verdict = search[how](Math.min(SLICE, budget.limit - budget.steps));
  // Even a search that ends immediately uses some of the budget.
  budget.steps += Math.max(1, search.steps - before);
  if (search.bytes > MOST_SEARCH_BYTES) budget.limit = Math.min(budget.limit, budget.steps);
  return verdict;
}
