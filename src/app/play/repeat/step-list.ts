/** The steps of a run in time order, with what became of each. */
import type { Branch } from '#app/run/branch.ts';
import { momentsAfter } from '#app/run/simulate.ts';
import type { Step } from '#app/run/steps.ts';
import type { Miss, StepNote } from '#app/share/steps.ts';
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import { isSkipped } from '#model/detours.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { placedSteps, shownStep } from './clicks.ts';
import { isIdleAt } from './repeat.ts';
import { fittedOf, keptLinesOf } from './resize-scenario.ts';

export interface ListedStep extends Step {
  /** The step's last event, or null if it has none, or none yet. */
  readonly event: number | null;
  readonly miss: Miss | null;
  readonly notes: readonly StepNote[];
}

export function stepsOf(run: Branch): readonly ListedStep[] {
  return [...listPlan(run), ...listClicks(run)].toSorted(
    (a, b) => a.at - b.at || (a.event ?? Infinity) - (b.event ?? Infinity) || 0,
  );
}

export function listPlan(run: Branch): readonly ListedStep[] {
  const { moments, scenario, script } = run;
  const fitted = fittedOf(run);
  const kept = keptLinesOf(fitted);
  const manual = new Set(script.map(([seq]) => seq + 1));
  const { world: end } = moments.at(-1)!;
  let seq = 0;
  const done = scenario.plan.map(([at, choice], index): ListedStep => {
    while (seq < moments.length && moments[seq]!.world.planned <= index) seq += 1;
    const { notes = [] } = fitted.plan.find(({ line }) => line === kept[index]) ?? {};
    const step = { at, choices: [choice], source: 'plan', lines: [kept[index]!], notes } as const;
    if (seq === 0) return { ...step, event: null, miss: null };
    if (seq === moments.length || manual.has(seq))
      return { ...step, event: null, miss: manual.has(seq) || isSkipped(end, choice) ? { kind: 'skipped' } : null };
    const why = reasonWithoutEffect(moments[seq]!, moments[seq - 1]!.world);
    return { ...step, event: seq, miss: why?.kind === 'postponed' ? null : why };
  });
  const leftOut = fitted.plan.flatMap(({ line, miss, notes = [] }): ListedStep[] => {
    const [at, choice] = fitted.start.plan[line]!;
    return miss ? [{ at, choices: [choice], source: 'plan', lines: [line], event: null, miss, notes }] : [];
  });
  return [...joinPreparations(done, findOrderingLines(run)), ...leftOut];
}

/** A line that only keeps the order of events, or places the client of the next request, joins the step that it prepares. */
function joinPreparations(lines: readonly ListedStep[], ordering: ReadonlySet<number>): readonly ListedStep[] {
  const steps: ListedStep[] = [];
  for (const [index, line] of [...lines.entries()].toReversed()) {
    const next = steps.at(-1);
    const [choice, request] = [line.choices[0]!, next?.choices[0]];
    const isPlacement = choice.type === 'client' && request?.type === 'request' && request.node === choice.node;
    if (next?.at !== line.at || !(ordering.has(index) || (isPlacement && next.lines!.length === 1))) steps.push(line);
    else {
      const choices = isPlacement ? [choice, ...next.choices] : next.choices;
      steps[steps.length - 1] = { ...next, choices, lines: [...line.lines!, ...next.lines!] };
    }
  }
  return steps.toReversed();
}

/** A copied plan lists the events that came before a click in its millisecond. They would also happen without their lines. */
function findOrderingLines(run: Branch): ReadonlySet<number> {
  const { scenario, moments } = run;
  const { plan } = scenario;
  const isAutomatic = ([at, { type }]: Planned): boolean =>
    type === 'deliver' || type === 'fire' || (type === 'restart' && at === 0);
  const mayOrder = (index: number): boolean => isAutomatic(plan[index]!) && plan[index + 1]?.[0] === plan[index]![0];
  const last = [...plan.keys()].findLast(mayOrder) ?? -1;
  const unplanned = clockScheduler({ ...scenario, plan: [] });
  const found = new Set<number>();
  let before: Moment = moments[0]!;
  for (const moment of last < 0 ? [] : pastAndFuture(run)) {
    const index = before.world.planned;
    if (index > last) break;
    const [due = Infinity, choice] = (moment.world.planned > index && mayOrder(index) && unplanned(before.world)) || [];
    if (choice !== undefined && due <= plan[index]![0] && print(choice) === print(plan[index]![1])) found.add(index);
    before = moment;
  }
  return found;
}

function* pastAndFuture(run: Branch): Generator<Moment> {
  yield* run.moments.slice(1);
  yield* momentsAfter(run, run.moments.length - 1);
}

export function listClicks(run: Branch): readonly ListedStep[] {
  return placedSteps(run).map((placed, index) => {
    const { seq, events, miss = null, notes = [] } = placed;
    const isIdle = events === 1 && isIdleAt(run, seq + 1);
    return {
      ...shownStep(run, placed),
      stored: { branch: run.id, index },
      event: events === 0 ? null : seq + events,
      miss: miss ?? (isIdle ? { kind: 'unchanged' } : null),
      notes,
    };
  });
}

/** The server that a fault or a request is aimed at. */
export function targetOf(choice: Choice): NodeId | undefined {
  if (choice.type === 'request') return choice.to;
  if (choice.type === 'partition') return choice.groups.find(({ length }) => length === 1)?.[0];
  return 'node' in choice && CATEGORY[choice.type] === 'fault' ? choice.node : undefined;
}
