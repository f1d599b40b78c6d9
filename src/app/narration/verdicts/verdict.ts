/**
 * The verdict on the client history at a moment: whether it is linearizable so far, which guarantee applies, the first
 * operation that cannot be explained, and an order that explains the others. All of it is read from the branch's
 * columns.
 */
import { canonical } from '#base/fingerprint.ts';
import { items } from '#base/sequence.ts';
import { PROMISES } from '#checks/properties.ts';
import { checksAt } from '#checks/checked-run.ts';
import { hasResults, lostWritesOf } from '#checks/run-checks.ts';
import type { Monitored } from '#checks/monitor.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import { appStrings } from '#app/strings/en.ts';

export { MOST_WAYS } from '#checks/monitor.ts';

export interface WrongOperation {
  readonly op: OpId;
  readonly client: NodeId;
  /** The command as text, for example `get x`. */
  readonly command: string;
  readonly result: Plain;
  /** The event at which it returned. */
  readonly seq: number;
  /** True if the operation was reported as failed, although its effect had been observed. */
  readonly refused: boolean;
  /** What it would have returned in each possible state. Empty if only its timing was wrong. */
  readonly instead: readonly Plain[];
  /** Set if `instead` may lack some results. */
  readonly mayHaveOthers?: true;
}

export interface Verdict {
  /**
   * `holds`: linearizable so far. `asking`: there are too many possible orders to track, so the whole run is being
   * checked. `lost`: that check also hit its limit. `unjudged`: the expected results are unknown.
   */
  readonly state: 'holds' | 'wrong' | 'asking' | 'lost' | 'unjudged';
  readonly promise: Guarantee | null;
  /**
   * Why the history is not checked, or null if it is. The initial disks do not determine earlier results, the run
   * begins at a checkpoint, or there is no specification.
   */
  readonly unchecked: 'starting-disks' | 'checkpoint' | 'no-specification' | null;
  /** False until an operation has succeeded, because there is nothing to check before that. */
  readonly hasResults: boolean;
  readonly wrong: WrongOperation | null;
  /** The event that violated the guarantee, or null. */
  readonly violated: number | null;
}

export function verdictAt(branch: Branch, seq: number): Verdict {
  const monitor = branch.monitors[seq]!;
  const promise = guaranteeOf(branch);
  const violated = branch.promises[seq]!;
  if (monitor === null) {
    const unchecked =
      branch.plugin.spec === null ? 'no-specification' : branch.origin === undefined ? 'starting-disks' : 'checkpoint';
    return { state: 'unjudged', unchecked, promise, hasResults: false, wrong: null, violated };
  }
  const { wrong } = monitor;
  return {
    state: wrong === null ? stateOf(monitor) : 'wrong',
    unchecked: null,
    promise,
    hasResults: hasResults(branch.plugin.spec, branch.histories[seq]!),
    wrong: wrong === null ? null : described(branch, wrong),
    violated,
  };
}

function stateOf({ lost, whole }: Monitored): Verdict['state'] {
  if (lost === null) return 'holds';
  return whole === null ? 'asking' : whole === 'unknown' ? 'lost' : 'holds';
}

type Found = NonNullable<NonNullable<Branch['monitors'][number]>['wrong']>;

const LISTED_RESULTS = 12;

function described({ plugin, moments }: Branch, found: Found): WrongOperation {
  const { op, seq, command, result, refused, states, hasMoreStates = false } = found;
  const results = refused ? [] : states.map((state) => plugin.spec!.apply(state, command)[1]);
  const instead = [...new Map(results.map((one) => [canonical(one), one])).values()].filter(
    (one) => canonical(one) !== canonical(result),
  );
  return {
    op,
    client: moments[seq]!.node!,
    command: plugin.commands.print(command),
    result,
    seq,
    refused,
    instead: instead.slice(0, LISTED_RESULTS),
    ...((hasMoreStates || instead.length > LISTED_RESULTS) && { mayHaveOthers: true }),
  };
}

/** Returns the title and violation message for a consistency guarantee. */
export function promiseStrings(
  language: Language,
  promise: Guarantee | null,
): { readonly title: string; readonly violation: string } {
  return appStrings[language].commonProperties[PROMISES[promise === 'sequential' ? promise : 'linearizable']];
}

/**
 * For an eventually consistent store, returns the convergence property and the event that violated it, if any has so
 * far.
 */
export function convergenceAt({ plugin, checkStates }: Branch, seq: number) {
  const property = plugin.properties.find(({ promise }) => promise === 'convergent')?.name ?? '';
  return {
    property,
    violated: checkStates[seq]!.violated.find((verdict) => verdict.property === property)?.seq ?? null,
  };
}

/** Acknowledged writes that no read can ever return (see `lost-writes.ts`). */
export function lostAt(branch: Branch, seq: number): readonly OpId[] {
  return lostWritesOf(branch, checksAt(branch, seq), branch.moments[seq]!.world);
}

const involved = new WeakMap<object, readonly OpId[]>();

/**
 * Returns the first wrong operation of a run, the write whose value it should have returned, and the write whose value
 * it did return.
 */
export function involvedIn(branch: Branch): readonly OpId[] {
  const monitor = branch.monitors.at(-1);
  if (monitor?.wrong == null) return [];
  const { wrong } = monitor;
  const known = involved.get(wrong) ?? [wrong.op, ...(wrong.refused ? [] : writersFor(branch, wrong))];
  involved.set(wrong, known);
  return known;
}

/** Executes the operations in order, checking after each what the wrong operation would have returned. */
function writersFor(branch: Branch, { seq, command, result }: Found): readonly OpId[] {
  const { plugin, scenario, histories } = branch;
  const spec = plugin.spec!;
  const commands = new Map(items(histories[seq]!.operations).map((one) => [one.op, one.command]));
  const wanted = canonical(result);
  let state = spec.given?.(scenario.disks) ?? spec.initial;
  const answer = () => canonical(spec.apply(state, command)[1]);
  let [before, expected, returned] = [answer(), null as OpId | null, null as OpId | null];
  for (const op of orderAt(branch, seq)) {
    [state] = spec.apply(state, commands.get(op)!);
    const now = answer();
    if (now === before) continue;
    if (now === wanted) returned = op;
    expected = op;
    before = now;
  }
  return [expected, returned].flatMap((op) => op ?? []);
}

/**
 * Returns a valid order for the operations up to a moment, stopping at the first wrong one. It is empty if no order is
 * known.
 */
export function orderAt({ monitors }: Branch, seq: number): readonly OpId[] {
  const whole = monitors[seq]?.whole ?? 'unknown';
  if (whole !== 'unknown') {
    // Operations that had returned by then precede all operations called later.
    const later = whole.findIndex(([, called]) => called > seq);
    return whole.slice(0, later < 0 ? whole.length : later).map(([op]) => op);
  }
  const order: OpId[] = [];
  for (let step = monitors[seq]?.ways[0]?.order ?? null; step !== null; step = step.before) order.push(step.op);
  return order.reverse();
}

/**
 * Returns the events that an operation caused between its call and its return: its client's events, the deliveries of
 * messages sent in them, and so on.
 */
export function eventsInside(
  { moments }: Pick<Branch, 'moments'>,
  client: NodeId,
  from: number,
  to: number,
): readonly number[] {
  const inside = new Set<number>();
  for (let seq = from; seq <= to; seq++) {
    const { node, packet } = moments[seq] as Moment;
    if (packet === null ? node === client : inside.has(packet.seq) || (node === client && seq === to)) inside.add(seq);
  }
  return [...inside];
}
