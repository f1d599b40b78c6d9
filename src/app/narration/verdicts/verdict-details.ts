/** What explains a verdict: the guarantee, a valid order of the operations, and the operations and events involved. */
import { canonical } from '#base/fingerprint.ts';
import { items } from '#base/sequence.ts';
import { PROMISES } from '#checks/properties.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import { appStrings } from '#app/strings/en.ts';
import type { Found } from './verdict.ts';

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
