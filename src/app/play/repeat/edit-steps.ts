/** Turns an edited list of steps into a start and the steps to make in it. What the user has not touched stays as it was made. */
import { hasOtherLayout } from '#app/play/start/layout-names.ts';
import { keepValidLines } from '#app/play/start/resize.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Step } from '#app/run/steps.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { linesOf } from '#app/share/step-lines.ts';
import { namesSeveralNodes } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import { printPlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import type { Sentence } from '#model/sentence.ts';
import { namesServers } from './cast-plan.ts';
import { placedSteps, shownStep } from './clicks.ts';
import { findOrigins, type WantedStep } from './realise.ts';
import { fitCluster, fittedOf, type Fitted } from './resize-scenario.ts';
import { listPlan } from './step-list.ts';

export interface Edited extends Fitted {
  readonly wanted: readonly WantedStep[];
}

const isSameAction = (one: Step, other: Step): boolean => linesOf(one).join('\n') === linesOf(other).join('\n');

/**
 * A line of the script becomes the user's own step if the start's plan cannot hold it, as when it names a client that the
 * user added. `others` are the branches from which steps may have been brought.
 */
export async function applyEdit(
  run: Branch,
  edited: readonly Step[],
  others: readonly Branch[],
): Promise<Edited | Sentence> {
  const before = fittedOf(run);
  const { plugin, start, cluster } = before;
  const sorted = edited.toSorted((a, b) => a.at - b.at);
  const listed = listPlan(run);
  const lines = sorted.map((step) => (step.source === 'plan' ? linesInStart(before, listed, step) : []));
  const valid = new Set(keepValidLines(plugin, start, lines.flat()));
  const isPlanned = lines.map((some) => some.length > 0 && some.every((line) => valid.has(line)));
  const plan = lines.flatMap((some, index) => (isPlanned[index] ? some : [])).toSorted(([a], [b]) => a - b);
  const after =
    printPlan(plan) === printPlan(start.plan) ? before : await fitCluster(plugin, { ...start, plan }, cluster);
  if (!('scenario' in after)) return after;
  const steps = sorted.filter((_, index) => !isPlanned[index]);
  const wanted = steps.map((step) => typedStep(step, before));
  for (const branch of [run, ...others.filter(({ id }) => id !== run.id)]) {
    if (steps.every(({ stored }) => stored?.branch !== branch.id)) continue;
    const list = placedSteps(branch);
    const origins = await findOrigins(branch, fittedOf(branch), list);
    for (const [index, step] of steps.entries()) {
      const placed = step.stored?.branch === branch.id ? list[step.stored.index] : undefined;
      if (placed === undefined) continue;
      const { made, at, seq, events } = placed;
      const { copy } = step;
      const origin = made.miss === undefined ? origins[step.stored!.index]! : null;
      const shown = events > 0 ? { run: branch, seq: seq + events } : null;
      if (isSameAction(step, shownStep(branch, placed)))
        wanted[index] = {
          made: { ...made, at: Math.max(0, made.at + step.at - at) },
          at: step.at,
          edit: { origin, shown, copy },
        };
      else if (step.seq === seq)
        wanted[index] = { ...wanted[index]!, edit: { origin: { run: branch, seq }, shown: null } };
    }
  }
  return { ...after, wanted };
}

function typedStep(step: Step, { cluster }: Fitted): WantedStep {
  const made = { at: step.at, lines: linesOf(step), ...(Object.keys(cluster).length > 0 && { cluster }) };
  return { made, at: step.at, edit: { origin: null, shown: null } };
}

/** The lines that keep the order of events are right only at the step's old time. */
function linesInStart({ plugin, start, scenario }: Fitted, listed: readonly Step[], step: Step): readonly Planned[] {
  const old = listed.find(({ lines }) => lines!.at(-1) === step.lines?.at(-1));
  const all = old?.lines!.map((line) => start.plan[line]!) ?? [];
  const count = old?.choices.length ?? 1;
  const ordering = step.at === old?.at ? all.slice(0, -count) : [];
  if (old !== undefined && isSameAction(old, step))
    return [
      ...ordering,
      ...all.slice(-count).map(([at, choice]): Planned => [Math.max(0, at + step.at - old.at), choice]),
    ];
  const hasSameNames = findDifference(plugin.protocol, start, scenario, ['off', 'config']) === null;
  const namesOtherSite = (choice: Choice): boolean => namesSeveralNodes(choice) && hasOtherLayout(start, scenario);
  const isClear =
    hasSameNames ||
    !step.choices.some((choice) => namesServers(choice, { plugin, scenario }) || namesOtherSite(choice));
  return isClear && step.choices.length <= count
    ? [...ordering, ...step.choices.map((choice): Planned => [step.at, choice])]
    : [];
}
