/**
 * Shortens stored steps for a link, in which they annotate the script. An ordinary click is only its number of script
 * lines. Everything else is a list of values in a fixed order, with 0 for an absent one.
 */
import { print, printPlan } from '#model/text.ts';
import type { Scenario, Scripted, Trace } from '#model/trace.ts';
import { MISSES, NOTES } from './outcome-form.ts';
import { choicesAt, linesFrom } from './step-lines.ts';
import type { Outcome, PlacedStep } from './steps.ts';
import type { StoredSteps } from './stored-steps.ts';

type Fields = { readonly [key: string]: unknown };
type Table = { readonly [kind: string]: object };

// These orders are stored data.
const PARTS = ['list', 'cluster', 'start', 'plan'];
const STEP = ['events', 'lines', 'event', 'shift', 'outcome', 'place', 'cluster', 'own', 'holdsUp'];
const OUTCOME = ['notes', 'miss', 'message'];
const CLUSTER = ['size', 'settings', 'overrides', 'off', 'layout'];
const START = ['servers', 'plan', 'settings', 'off', 'disks', 'clients', 'stopped', 'sites', 'latency'];

/** Returns 0 if all values are absent. */
function pack(order: readonly string[], fields: object = {}): readonly unknown[] | 0 {
  const values = order.map((key) => (fields as Fields)[key] ?? 0);
  const { length } = values.slice(0, values.findLastIndex((value) => value !== 0) + 1);
  return length === 0 ? 0 : values.slice(0, length);
}

function unpack(order: readonly string[], packed: unknown = 0): Fields {
  const values = packed === 0 ? [] : listOf(packed);
  if (values.length > order.length) throw new TypeError('too many values');
  return withoutAbsent(
    Object.fromEntries(values.map((value, index) => [order[index], value === 0 ? undefined : value])),
  );
}

function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new TypeError('not a list');
  return value;
}

function withoutAbsent(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

function packKind(table: Table, one: { readonly kind: string }): readonly unknown[] {
  const values = Object.keys(table[one.kind]!).flatMap((key) =>
    (one as Fields)[key] === undefined ? [] : [(one as Fields)[key]],
  );
  return [Object.keys(table).indexOf(one.kind), ...values];
}

function unpackKind(table: Table, packed: unknown): Fields {
  const [index, ...values] = listOf(packed);
  const [kind, fields] = Object.entries(table)[Number(index)]!;
  return { kind, ...Object.fromEntries(values.map((value, place) => [Object.keys(fields)[place], value])) };
}

function packOutcome({ notes, miss, message }: Outcome): unknown {
  return pack(OUTCOME, {
    notes: notes?.map((note) => packKind(NOTES, note)),
    miss: miss && packKind(MISSES, miss),
    message,
  });
}

function unpackOutcome(packed: unknown): Fields {
  const { notes, miss, message } = unpack(OUTCOME, packed);
  return withoutAbsent({
    notes: notes && listOf(notes).map((note) => unpackKind(NOTES, note)),
    miss: miss && unpackKind(MISSES, miss),
    message,
  });
}

/** Where a step is unless it says otherwise: at the first line of the script from event `seq` on. */
function nextPlace(script: readonly Scripted[], seq: number): readonly [seq: number, at: number] {
  const [next = seq, at = 0] = linesFrom(script, seq, 1)[0] ?? [];
  return [next, at];
}

function printScript(script: readonly Scripted[], place: Pick<PlacedStep, 'seq' | 'events'>): string {
  return choicesAt(script, place).map(print).join('\n');
}

/** A text that differs from `base` only in its numbers is written as those that differ, such as `,3` for the second one. */
function packText(text: string, base = ''): string {
  if (text.replaceAll(/\d+/g, '0') !== base.replaceAll(/\d+/g, '0')) return text;
  const old = base.match(/\d+/g) ?? [];
  const numbers = (text.match(/\d+/g) ?? []).map((one, index) => (one === old[index] ? '' : one));
  return numbers.join().replace(/,+$/, '');
}

function unpackText(packed: unknown, base = ''): string {
  if (typeof packed !== 'string') throw new TypeError('not a text');
  const numbers = packed.split(',');
  return /^[\d,]*$/.test(packed) ? base.replaceAll(/\d+/g, (old) => numbers.shift() || old) : packed;
}

/** Converts each line of the start's plan, given the line of the run's plan that it has become. */
function mapPlan(
  lines: unknown,
  { plan }: Scenario,
  outcomes: readonly { readonly line: unknown; readonly miss?: unknown }[],
  convert: typeof unpackText,
): readonly string[] {
  const missed = new Set(outcomes.filter(({ miss }) => miss !== undefined).map(({ line }) => line));
  let next = 0;
  return listOf(lines).map((line, index) =>
    convert(line, missed.has(index) ? '' : printPlan(plan.slice(next, ++next))),
  );
}

export function packSteps({ scenario, script }: Trace, { list, cluster, start, plan }: StoredSteps): unknown {
  const steps = list.map((step, index) => {
    const { made, at, seq, events } = step;
    const previous = list[index - 1];
    const [nextSeq, nextAt] = nextPlace(script, previous === undefined ? 0 : previous.seq + previous.events);
    const packed = pack(STEP, {
      events,
      lines: packText(made.lines.join('\n'), printScript(script, step)) || undefined,
      // This is 1 in the step's own cluster. It is never 0, which means that it is absent.
      event: made.event === undefined ? undefined : made.event > seq ? made.event - seq : made.event - seq - 1,
      shift: at - made.at,
      outcome: packOutcome(step),
      place: seq === nextSeq && at === nextAt ? undefined : [seq, at],
      cluster: pack(CLUSTER, made.cluster),
      own: packOutcome(made),
      holdsUp: made.holdsUp,
    });
    return packed !== 0 && packed.length === 1 ? events : packed;
  });
  const lines = start?.plan && mapPlan(start.plan, scenario, plan ?? [], (line, base) => packText(String(line), base));
  return pack(PARTS, {
    list: steps,
    cluster: pack(CLUSTER, cluster),
    start: start && (pack(START, { ...start, plan: lines }) || []),
    plan: plan?.map((line) => [line.line, packOutcome(line)]),
  });
}

/** The result still has to be checked by `readSteps`. It is null if the value does not have the right shape. */
export function unpackSteps({ scenario, script }: Trace, packed: unknown): unknown {
  try {
    const { list, cluster, start, plan } = unpack(PARTS, packed);
    let end = 0;
    const steps = listOf(list).map((one) => {
      const fields = unpack(STEP, typeof one === 'number' ? [one] : one);
      const { events = 0, event, shift = 0 } = fields as { readonly [key: string]: number | undefined };
      const [seq, at] = (fields['place'] ?? nextPlace(script, end)) as readonly [number, number];
      end = seq + events;
      const made = withoutAbsent({
        at: at - shift,
        lines: unpackText(fields['lines'] ?? '', printScript(script, { seq, events })).split('\n'),
        cluster: fields['cluster'] && unpack(CLUSTER, fields['cluster']),
        event: event && seq + (event > 0 ? event : event + 1),
        holdsUp: fields['holdsUp'],
        ...unpackOutcome(fields['own']),
      });
      return { made, at, seq, events, ...unpackOutcome(fields['outcome']) };
    });
    const outcomes = listOf(plan ?? []).map((line) => ({ line: listOf(line)[0], ...unpackOutcome(listOf(line)[1]) }));
    const parts = unpack(START, start);
    const lines = parts['plan'] && mapPlan(parts['plan'], scenario, outcomes, unpackText);
    return withoutAbsent({
      list: steps,
      cluster: cluster && unpack(CLUSTER, cluster),
      start: start && withoutAbsent({ ...parts, plan: lines }),
      plan: plan && outcomes,
    });
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}
