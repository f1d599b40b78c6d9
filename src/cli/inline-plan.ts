/** A plan that is typed in place of a file's name, as in `--plan "1s crash leader; 3s restart crashed"`. */
import { splitInlinePlan } from '#model/split-plan.ts';
import { isVerb } from '#model/text.ts';

/** The placeholder of every flag that takes a plan. */
export const PLAN_VALUE = 'FILE|LINES';

/** A line that lacks its time counts too, so that the error is about the time and not about a missing file. */
export function isInlinePlan(value: string): boolean {
  const words = value.trim().split(/\s+/);
  return (
    words.length > 1 &&
    !/\.(?:txt|plan)$/i.test(value) &&
    (/^\d/.test(words[0]!) ||
      words.some(isVerb) ||
      /^(?:isolate|reconnect|kill)$/.test(words[0]!) ||
      words.slice(0, 2).includes('remark'))
  );
}

/** The start of a message about one line of a plan. */
export function locatePlanLine(value: string, line: number): string {
  return isInlinePlan(value) ? `'${splitInlinePlan(value)[line - 1]?.trim() ?? value}'` : `${value}:${line}`;
}
