/** Repeats one step of a run in the recording copy of its code, and returns the functions that decided it. */
import { wasTyped, type RunInput } from '#app/plugins/notation.ts';
import type { NodeCall } from '#kernel/begin.ts';
import { serversIn } from '#model/servers.ts';
import { calleeOf, showCode, type Callee, type Context, type ShownCode } from './browse.ts';
import { callOf, isChangedBy } from './changes.ts';
import { collapse } from './collapse.ts';
import { chooseParts, framesUnder, isSameFunction, stackOf } from './parts.ts';
import type { Frame, ListedFunction, Notation, RecordedCode, Recording } from './recording.ts';
import type { ShownStep } from './steps.ts';

/** A way into the rest of the step: the function in which it began, or one that wrote to disk. */
export interface Entry {
  readonly kind: 'start' | 'persist' | 'write';
  readonly name: string;
  readonly callee: Callee;
}

export type Call = Exclude<NodeCall, { readonly type: 'kill' }>;

export interface Excerpt {
  /** Only `whole` and `torn` have functions. A crash ended an `undone` step before its first effect. */
  readonly kind: 'whole' | 'torn' | 'undone' | 'differs' | 'threw' | 'client' | 'crash' | 'none';
  readonly call: Call | null;
  readonly functions: readonly ShownCode[];
  readonly entries?: readonly Entry[];
}

export function excerptOf(code: RecordedCode, run: RunInput, step: ShownStep, isAsWritten = false): Excerpt {
  const { scenario } = run;
  const { effects, world } = step.moment;
  const call = callOf(run, step);
  if (call === null || call.type === 'kill') return { kind: call ? 'crash' : 'none', call: null, functions: [] };
  const withoutCode = (kind: Excerpt['kind']): Excerpt => ({ kind, call, functions: [] });
  if (!serversIn(world, scenario).includes(call.node)) return withoutCode('client');
  if (world.nodes[call.node]!.error !== null) return withoutCode('threw');
  const recording = repeat(code, call, step);
  if (recording === null) return withoutCode('differs');
  const { root, sites } = recording;
  const isTorn = effects.length < recording.step[1].length;
  if (isTorn && effects.length === 0) return withoutCode('undone');

  const index = step.noteIndex >= 0 ? step.noteIndex : effects.findIndex(({ type }) => type === 'send');
  const effect = effects[index];
  const { listings } = code;
  const note = effect?.type === 'note' ? effect.note : null;
  const until = isTorn ? sites[effects.length - 1]!.time : Infinity;
  const missed = scenario.off.filter((rule) => isChangedBy(rule, run, step));
  const context: Context = {
    listings,
    switches: scenario,
    isAsWritten,
    print: (...given) => printValue(code, run, ...given),
    step: {
      until,
      frames: framesUnder(root).filter(({ caller }) => (caller?.time ?? 0) <= until),
      stack: stackOf(sites[index] ?? null),
    },
  };
  const whole = chooseParts({ ...context, note, until }, root, sites[index], missed).map((part) =>
    showCode(context, part.frame.file, functionOf(context, part.frame), part),
  );
  const short = collapse(whole.map(({ stretches }) => stretches[0]!.lines));
  const functions = isAsWritten ? whole : whole.map((shown, place) => ({ ...shown, stretches: short[place]! }));
  const entries = (['start', 'persist', 'write'] as const).flatMap((kind) => {
    const frames = effects.flatMap(({ type }, place) => (type === kind ? sites[place]!.frame : []));
    return listEntries(context, kind, kind === 'start' ? [root] : [...new Set(frames)]);
  });
  return { kind: isTorn ? 'torn' : 'whole', call, functions, entries };
}

const functionOf = ({ listings }: Context, { file, index }: Frame): ListedFunction => listings[file]!.functions[index]!;

function listEntries(context: Context, kind: Entry['kind'], frames: readonly Frame[]): readonly Entry[] {
  return frames.flatMap((frame) => {
    const calls = frames.filter((other) => isSameFunction(frame, other));
    const { name } = functionOf(context, frame);
    return frame === calls[0] ? { kind, name, callee: calleeOf(context, frame, calls) } : [];
  });
}

/** Returns null unless the copy has exactly the stored effects. */
function repeat(code: RecordedCode, call: Call, { was, moment: { choice, effects } }: ShownStep): Recording | null {
  try {
    const recording = code.record((copy) =>
      call.type === 'boot'
        ? copy.boot(call.env, call.durable, call.clock)
        : copy.step(was.nodes[call.node]!.state, call.input),
    );
    const repeated = recording.step[1].slice(0, 'cut' in choice! ? choice.cut : undefined);
    return JSON.stringify(repeated) === JSON.stringify(effects) ? recording : null;
  } catch {
    return null;
  }
}

const MAX_VALUE_CHARACTERS = 36;
/** The fields that identify a node of one of the ring's Merkle trees. */
const TREE_NODE: readonly Notation[] = ['arc', 'number', 'hash'];

/** Returns null for a value that does not fit into a line of code. */
function printValue(code: RecordedCode, run: RunInput, value: unknown, notation: Notation | undefined): string | null {
  const fit = (text: string): string | null => (text.length <= MAX_VALUE_CHARACTERS ? text : null);
  if (typeof value === 'number') return code.printNumber(value, notation);
  if (typeof value === 'boolean' || value == null) return String(value);
  if (typeof value === 'string' && notation === 'arc')
    return value.replace(/^\d+/, (end) => code.printNumber(Number(end), notation)!);
  if (typeof value === 'string') return fit(nameTransaction(run, value) || "''");
  if (!Array.isArray(value)) return null;
  const isTreeNode = notation === 'arc' && typeof value[0] === 'number';
  const items = value.map((item: unknown, place) =>
    printValue(code, run, item, isTreeNode ? TREE_NODE[place] : notation),
  );
  return items.includes(null) ? null : fit(`[${items.join(', ')}]`);
}

/** The stage writes transaction `c1.2` as `c1 #2`. In the other subjects, a workload stores such ids as values. */
function nameTransaction(run: RunInput, text: string): string {
  if (run.scenario.protocol !== 'two-phase') return text;
  return text.replace(/^c\d\.\d+/, (id) => (wasTyped(run, id) ? id : id.replace('.', ' #')));
}
