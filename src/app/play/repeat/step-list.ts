/** The steps of a run in time order, with what became of each. */
import type { Branch } from '#app/run/branch.ts';
import type { Miss, Repeated, Step, StepNote } from '#app/run/steps.ts';
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import { isSkipped } from '#model/detours.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { CarriedOver } from './carry-over.ts';
import type { CastLine } from './cast-plan.ts';
import { clicksOf, intentions } from './clicks.ts';
import { isIdleAt, isSymbolic } from './repeat.ts';

export interface ListedStep extends Step {
  /** The step's last event, or null if it has none, or none yet. */
  readonly event: number | null;
  readonly miss: Miss | null;
  readonly notes: readonly StepNote[];
}

type Plan = Scenario['plan'];

// A link holds only what happened, so the following lasts until a reload.
/** The steps that were not done, by the moment at which they were tried. A branch from before that moment lacks them. */
const missedSteps = new WeakMap<Moment, readonly ListedStep[]>();
/** By the step's first event. */
const outcomes = new WeakMap<Moment, Pick<ListedStep, 'miss' | 'notes'>>();
/** The lines that a resized plan had to leave out. */
const missedLines = new WeakMap<Plan, readonly ListedStep[]>();
/** By the line's choice. */
const lineNotes = new WeakMap<Choice, readonly StepNote[]>();

export function stepsOf(run: Branch): readonly ListedStep[] {
  const missed = [
    ...missedLinesOf(run.wholePlan ?? run.scenario.plan),
    ...run.moments.flatMap((moment) => missedSteps.get(moment) ?? []),
  ];
  const done = [...listPlan(run), ...listClicks(run)].toSorted(
    (a, b) => a.at - b.at || (a.event ?? Infinity) - (b.event ?? Infinity) || 0,
  );
  return [...done, ...missed].toSorted((a, b) => a.at - b.at);
}

function listPlan({ moments, scenario, script }: Branch): readonly ListedStep[] {
  const manual = new Set(script.map(([seq]) => seq + 1));
  const { world: end } = moments.at(-1)!;
  let seq = 0;
  return scenario.plan.map(([at, choice], index) => {
    while (seq < moments.length && moments[seq]!.world.planned <= index) seq += 1;
    const step = { at, choices: [choice], source: 'plan', notes: lineNotes.get(choice) ?? [] } as const;
    if (seq === 0) return { ...step, event: null, miss: null };
    if (seq === moments.length || manual.has(seq))
      return { ...step, event: null, miss: manual.has(seq) || isSkipped(end, choice) ? { kind: 'skipped' } : null };
    const why = reasonWithoutEffect(moments[seq]!, moments[seq - 1]!.world);
    return { ...step, event: seq, miss: why?.kind === 'postponed' ? null : why };
  });
}

function listClicks(run: Branch): readonly ListedStep[] {
  const { moments } = run;
  return clicksOf(run).map((step) => {
    const { seq } = step.made!;
    const first = moments[seq + 1]!;
    const events = Math.min(intentions.get(first)?.events ?? step.choices.length, moments.length - 1 - seq);
    const { miss = null, notes = [] } = outcomes.get(first) ?? {};
    const isIdle = events === 1 && isIdleAt(run, seq + 1);
    return { ...step, event: seq + events, notes, miss: miss ?? (isIdle ? { kind: 'unchanged' } : null) };
  });
}

/** Records what a replay knows and its script does not. `run` is the result of the replay. */
export function keepOutcome({ moments }: Pick<CarriedOver, 'moments'>, repeated: readonly Repeated[]): void {
  for (const { step, at, seq, choices, miss, notes } of repeated) {
    const first = moments[seq + 1];
    if (choices.length > 0 && first !== undefined) {
      const isTyped = step.choices.some((choice) => isSymbolic(choice, step.made?.run ?? { moments }));
      const { isHeal = false } = step;
      intentions.set(first, { events: choices.length, isHeal, ...(isTyped && { choices: step.choices }) });
      outcomes.set(first, { miss, notes });
    } else {
      const before = moments[seq] ?? moments.at(-1)!;
      const missed = { ...step, at, event: null, miss: miss ?? { kind: 'full' }, notes: [] } as const;
      missedSteps.set(before, [...(missedSteps.get(before) ?? []), missed]);
    }
  }
}

export function missedLinesOf(plan: Plan): readonly ListedStep[] {
  return missedLines.get(plan) ?? [];
}

/** The lines that a new size left out stay in the list of a changed plan. */
export function keepMissedLines(plan: Plan, lines: readonly ListedStep[]): void {
  missedLines.set(plan, [...missedLinesOf(plan), ...lines]);
}

/** Returns the plan of a resized scenario, and records what became of its lines. */
export function planOfLines(lines: readonly CastLine[]): Plan {
  const plan: Planned[] = [];
  const missed: ListedStep[] = [];
  for (const { line, miss, notes } of lines) {
    // The original scenario may have the same choice, without the notes.
    const [at, choice] = [line[0], { ...line[1] }];
    lineNotes.set(choice, notes);
    if (miss === null) plan.push([at, choice]);
    else missed.push({ at, choices: [choice], source: 'plan', isLeftOut: true, event: null, miss, notes });
  }
  missedLines.set(plan, missed);
  return plan;
}

/** The server that a fault or a request is aimed at. */
export function targetOf(choice: Choice): NodeId | undefined {
  if (choice.type === 'request') return choice.to;
  if (choice.type === 'partition') return choice.groups.find(({ length }) => length === 1)?.[0];
  return 'node' in choice && CATEGORY[choice.type] === 'fault' ? choice.node : undefined;
}
