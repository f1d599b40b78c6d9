/** Evaluates goals over whole runs. A goal is reached at the first moment at which it holds. See docs/exercises.md. */
import { clockScheduler } from '#kernel/schedule.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Millis } from '#model/protocol.ts';
import { MEANINGS, type Holds } from './conditions.ts';
import type { CheckedRun } from '#checks/checked-run.ts';
import { parseGoal, type Formula } from './syntax/parse.ts';

/** The first moment at or after `from` at which the goal holds, or null. Only events and actions after `from` count. */
export function reachedAt(goal: Goal, run: CheckedRun, from = 0): number | null {
  return watchGoal(goal, run, from)();
}

/** Like `reachedAt`, for a growing run. Each call examines only the new moments, up to `upTo`. */
export function watchGoal(goal: Goal | Formula, run: CheckedRun, from = 0): (upTo?: number) => number | null {
  const holds = compile(typeof goal === 'string' ? parseGoal(goal) : goal, run, from);
  let next = from;
  let reached: number | null = null;
  return (upTo = Infinity) => {
    for (; reached === null && next <= upTo && next < run.moments.length; next += 1) if (holds(next)) reached = next;
    return reached !== null && reached <= upTo ? reached : null;
  };
}

/** Operators never short-circuit, because each operand may keep state. */
function compile(formula: Formula, run: CheckedRun, from: number): Holds {
  if (formula.type === 'condition') return MEANINGS[formula.condition.kind](formula.condition, run, from);
  if ('left' in formula) {
    const left = compile(formula.left, run, from);
    const operands = [formula.type === 'then' ? earlier(left) : left, compile(formula.right, run, from)];
    const needed = formula.type === 'or' ? 1 : 2;
    return (seq) => operands.filter((holds) => holds(seq)).length >= needed;
  }
  const inner = compile(formula.inner, run, from);
  switch (formula.type) {
    case 'not':
      return not(inner);
    case 'once':
      return once(inner);
    case 'never':
      return not(once(inner));
    case 'before':
      return once((seq) => inner(seq) && run.moments[seq]!.world.now < formula.time);
    case 'after':
      return (seq) => inner(seq) && run.moments[seq]!.world.now > formula.time;
    case 'for':
      return lasting(inner, formula.time, run);
  }
}

function not(holds: Holds): Holds {
  return (seq) => !holds(seq);
}

function once(holds: Holds): Holds {
  let hasHeld = false;
  return (seq) => (hasHeld ||= holds(seq));
}

function earlier(holds: Holds): Holds {
  let hasHeld = false;
  return (seq) => {
    const before = hasHeld;
    hasHeld ||= holds(seq);
    return before;
  };
}

/** If nothing more can happen, the clock stops, and whatever holds then holds forever. */
function lasting(holds: Holds, time: Millis, { moments, scenario }: CheckedRun): Holds {
  const nextEvent = clockScheduler(scenario);
  let since: Millis | null = null;
  return (seq) => {
    const { world } = moments[seq]!;
    const hasLasted = since !== null && world.now - since >= time;
    since = holds(seq) ? (since ?? world.now) : null;
    return hasLasted || (since !== null && nextEvent(world) === null);
  };
}
