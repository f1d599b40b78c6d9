/**
 * Packs the remaining fault budgets, the clients' progress and the current cuts into one integer that means the same in
 * every worker.
 */
import { linksBetween, isolate } from '#kernel/partitions.ts';
import { renameLink } from '#model/choice-nodes.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Bounds, Setup } from '#model/search-config.ts';
import type { Scenario } from '#model/trace.ts';
import type { LinkId } from '#model/ids.ts';
import { linkId } from '#model/world.ts';
import type { Renaming } from './values.ts';

/** The packed counts, starting with the least significant. */
const COUNTS = [
  'requests',
  'timeouts',
  'crashes',
  'tears',
  'drops',
  'duplicates',
  'partitions',
] as const satisfies readonly (keyof Bounds)[];
export type BudgetName = (typeof COUNTS)[number];

/** A set of cut links. The first pattern has none. */
export interface CutPattern {
  readonly cut: ReadonlySet<LinkId>;
  /** The choice that creates it. */
  readonly choice: Choice;
}

/** The number of values that the packed integer can have. */
const MOST = 2 ** 31;

/** Whether all budgets and cut patterns fit into the packed integer. */
export function budgetsFit({ scenario, bounds, commands }: Setup): boolean {
  const limits = limitsOf(bounds, commands);
  return (
    COUNTS.reduce((numbers, count) => numbers * (limits[count] + 1), shapesWithin(scenario, bounds).length) <= MOST
  );
}

/** Which budgets are not empty, and how the links are cut. */
export type RemainingBudgets = { readonly [count in BudgetName]: boolean } & { readonly shape: number };

export class Faults {
  readonly shapes: readonly CutPattern[];
  /** The initial value, with full budgets and no cuts. */
  readonly begin: number;
  private readonly units: { readonly [count in BudgetName]: number };
  private readonly limits: Bounds;
  private readonly known = new Map<number, RemainingBudgets>();

  constructor({ scenario, bounds, commands }: Setup) {
    this.shapes = shapesWithin(scenario, bounds);
    this.limits = limitsOf(bounds, commands);
    let unit = this.shapes.length;
    const units: { [count in BudgetName]?: number } = {};
    for (const count of COUNTS) {
      units[count] = unit;
      unit *= this.limits[count] + 1;
    }
    if (unit > MOST) throw new Error(`these bounds are too large together: ${JSON.stringify(bounds)}`);
    this.units = units as Required<typeof units>;
    this.begin = COUNTS.reduce((sum, count) => sum + this.limits[count] * this.units[count], 0);
  }

  /** Returns which budgets remain. The result is cached. */
  open(rest: number): RemainingBudgets {
    const known = this.known.get(rest);
    if (known !== undefined) return known;
    const open: RemainingBudgets = {
      shape: this.shape(rest),
      ...(Object.fromEntries(COUNTS.map((count) => [count, this.left(rest, count) > 0])) as {
        [count in BudgetName]: boolean;
      }),
    };
    this.known.set(rest, open);
    return open;
  }

  /** What is left of a budget. */
  left(rest: number, count: BudgetName): number {
    return Math.floor(rest / this.units[count]) % (this.limits[count] + 1);
  }

  /** True if no message has been lost or duplicated, and no link has been cut. */
  hasSparedNetwork(rest: number): boolean {
    return (['drops', 'duplicates', 'partitions'] as const).every(
      (count) => this.left(rest, count) === this.limits[count],
    );
  }

  /** Uses one unit of a budget. */
  spent(rest: number, count: BudgetName): number {
    return rest - this.units[count];
  }

  /** How many requests have been made. */
  asked(rest: number): number {
    return this.limits.requests - this.left(rest, 'requests');
  }

  shape(rest: number): number {
    return rest % this.shapes.length;
  }

  /** Switches to another cut pattern. A partition costs one unit, and restoring links is free. */
  cut(rest: number, shape: number): number {
    const moved = rest - this.shape(rest) + shape;
    return shape === 0 ? moved : this.spent(moved, 'partitions');
  }

  /** Renames the nodes in the cut pattern. */
  renamed(rest: number, names: Renaming): number {
    const shape = this.shape(rest);
    if (shape === 0) return rest;
    const cut = [...this.shapes[shape]!.cut].map((id) => renameLink(id, (node) => names.get(node) ?? node));
    return (
      rest -
      shape +
      this.shapes.findIndex((other) => other.cut.size === cut.length && cut.every((id) => other.cut.has(id)))
    );
  }

  text(rest: number): { readonly [count in BudgetName]: number } & { readonly cut: readonly LinkId[] } {
    return {
      ...(Object.fromEntries(COUNTS.map((count) => [count, this.left(rest, count)])) as {
        [count in BudgetName]: number;
      }),
      cut: [...this.shapes[this.shape(rest)]!.cut],
    };
  }
}

type Separation = ChoiceOf<'cut' | 'partition'>;

const WHOLE: CutPattern = { cut: new Set(), choice: { type: 'heal' } };

function shapesWithin({ servers, clients }: Scenario, { partitions }: Bounds): readonly CutPattern[] {
  return partitions === 0 ? [WHOLE] : shapesOf(servers, clients);
}

function limitsOf(bounds: Bounds, { length }: readonly string[]): Bounds {
  return { ...bounds, requests: Math.min(bounds.requests, length) };
}

function shapesOf(servers: readonly NodeId[], clients: readonly NodeId[]): readonly CutPattern[] {
  const everybody = [...servers, ...clients];
  const groups = servers.map((node) => isolate(everybody, node));
  if (servers.length > 3) groups.push(...splits(servers));
  const deaf = servers.map((node): Separation => ({
    type: 'cut',
    links: servers.filter((id) => id !== node).map((id) => linkId(id, node)),
  }));
  const mute = servers.map((node): Separation => ({
    type: 'cut',
    links: servers.filter((id) => id !== node).map((id) => linkId(node, id)),
  }));
  return [WHOLE, ...[...groups, ...deaf, ...mute].map((choice) => ({ choice, cut: new Set(linksOf(choice)) }))];
}

/** Every distinct way to split the servers into two halves. */
function splits(servers: readonly NodeId[]): readonly ChoiceOf<'partition'>[] {
  const half = Math.floor(servers.length / 2);
  const groups = subsets(servers, half).filter((group) => half * 2 < servers.length || group.includes(servers[0]!));
  return groups.map((group) => ({ type: 'partition', groups: [group, servers.filter((id) => !group.includes(id))] }));
}

function subsets<T>(list: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return list.flatMap((item, i) => subsets(list.slice(i + 1), size - 1).map((others) => [item, ...others]));
}

function linksOf(choice: Separation): readonly LinkId[] {
  return 'links' in choice ? choice.links : linksBetween(choice.groups);
}
