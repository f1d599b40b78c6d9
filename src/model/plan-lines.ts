/** Where the lines of a typed plan end, and how long its run lasts. */
import { splitLines } from '#base/lines.ts';
import type { Millis } from './protocol.ts';
import { isVerb, withoutComment } from './text.ts';
import type { Scenario } from './trace.ts';

/** Commands contain semicolons too, so one ends a line only before a time and an action. */
const LINE_END = /;\s*(?=[\d.]+m?s\s+[a-z])/i;

/** Splits a plan at line breaks and, as the command line does, at semicolons. */
export function splitPlan(plan: string): readonly string[] {
  return splitLines(plan).flatMap((line) => {
    const actions = line.trimStart().startsWith('#') ? [] : withoutComment(line).split(LINE_END);
    return actions.length > 1 ? actions : [line];
  });
}

/** Commands and lists of nodes contain semicolons and commas too, so these end a line only before a time or an action. */
export function splitInlinePlan(value: string): readonly string[] {
  const separated = value.replace(/;\s*(\w+)/g, (whole, word: string) => (isVerb(word) ? `\n${word}` : whole));
  return separated.split(/;?\r?\n|;\s*$|(?:[;,]|\\n)\s*(?=[\d.]+m?s\s+[a-z])/i);
}

/** How long a run continues after a plan that outlasts the usual end, so that the last line can take effect. */
export const AFTER_PLAN_MS = 5_000;

/** The margin for the typed plan of a measured run. A line exactly at the usual end is treated like a later one. */
export const TYPED_MARGIN_MS = 1;

/** Whether the plan's last line may have too little time to take effect. */
export function endsSoonAfterPlan({ plan }: Pick<Scenario, 'plan'>, until: Millis): boolean {
  return plan.length > 0 && plan.at(-1)![0] + AFTER_PLAN_MS > until;
}

/** The default end of a run: the usual time, or later if that leaves the plan's last line less than `margin`. */
export function endAfterPlan({ plan }: Pick<Scenario, 'plan'>, usual: Millis, margin: Millis = 0): Millis {
  const last = plan.at(-1)?.[0] ?? -Infinity;
  return last + margin > usual ? last + AFTER_PLAN_MS : usual;
}
