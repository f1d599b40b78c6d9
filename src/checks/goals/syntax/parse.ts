/**
 * Parses a goal. From lowest to highest precedence: `then`; `or`; `and`; `for`, `before`, `after`; `not`, `once`,
 * `never`.
 */
import type { Goal } from '#model/story/guide.ts';
import type { Millis } from '#model/protocol.ts';
import { parseMillis } from '#model/text.ts';
import { goalError } from './errors.ts';
import { parseCondition, type Condition } from './forms.ts';

const INFIX = ['then', 'or', 'and'] as const;
const POSTFIX = ['for', 'before', 'after'] as const;
const PREFIX = ['not', 'once', 'never'] as const;
const ENDS_CONDITION: ReadonlySet<string> = new Set([...INFIX, ...POSTFIX, '(', ')']);

export const LONGEST_GOAL = 500;

export type Formula =
  | { readonly type: 'condition'; readonly condition: Condition }
  | { readonly type: (typeof INFIX)[number]; readonly left: Formula; readonly right: Formula }
  | { readonly type: (typeof POSTFIX)[number]; readonly inner: Formula; readonly time: Millis }
  | { readonly type: (typeof PREFIX)[number]; readonly inner: Formula };

/** Throws a TextError that says what is wrong and how to correct it. */
export function parseGoal(goal: Goal): Formula {
  if (goal.length > LONGEST_GOAL) throw goalError((strings) => strings.tooLong(LONGEST_GOAL));
  const tokens: readonly string[] = goal.match(/(?:"(?:\\.|[^"\\])*"|[^\s()"])+|[()"]/g) ?? [];
  if (tokens.length === 0) throw goalError((strings) => strings.empty);
  if (tokens.includes('"')) throw goalError((strings) => strings.unclosed('"'));
  let next = 0;

  function take<T extends string>(wanted: readonly T[]): T | undefined {
    const found = wanted.find((word) => word === tokens[next]?.toLowerCase());
    if (found !== undefined) next += 1;
    return found;
  }

  function joined(level: number): Formula {
    const type = INFIX[level];
    if (type === undefined) return timed(operand());
    let left = joined(level + 1);
    while (take([type]) !== undefined) left = { type, left, right: joined(level + 1) };
    return left;
  }

  function timed(inner: Formula): Formula {
    const type = take(POSTFIX);
    if (type === undefined) return inner;
    const amount = tokens[next++] ?? '';
    if (!/^\d/.test(amount)) throw goalError((strings) => strings.missingTime(type));
    return timed({ type, inner, time: parseMillis(amount + (take(['ms', 's']) ?? '')) });
  }

  function operand(): Formula {
    const type = take(PREFIX);
    if (type !== undefined) return { type, inner: operand() };
    if (take(['(']) !== undefined) {
      const inner = joined(0);
      if (take([')']) === undefined) throw goalError((strings) => strings.unclosed(')'));
      return inner;
    }
    const first = next;
    while (next < tokens.length && !ENDS_CONDITION.has(tokens[next]!.toLowerCase())) next += 1;
    if (next === first)
      throw goalError((strings) =>
        first === 0 ? strings.missingBefore(tokens[0]!) : strings.missingAfter(tokens[first - 1]!),
      );
    return { type: 'condition', condition: parseCondition(tokens.slice(first, next).join(' ')) };
  }

  const formula = joined(0);
  if (next < tokens.length) throw goalError((strings) => strings.unexpected(tokens[next]!));
  return formula;
}

export function conditionsOf(formula: Formula): readonly Condition[] {
  if (formula.type === 'condition') return [formula.condition];
  return 'inner' in formula ? conditionsOf(formula.inner) : [formula.left, formula.right].flatMap(conditionsOf);
}
