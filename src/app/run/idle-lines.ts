/** The plan lines of a branch that had no effect. */
import { idleLine, type IdleLine } from '#kernel/idle-lines.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from './branch.ts';

const known = new WeakMap<readonly Moment[], { length: number; readonly lines: IdleLine[] }>();

/** Returns a branch's idle lines up to a moment. */
export function idleLinesAt({ moments, scenario }: Branch, seq: number): readonly IdleLine[] {
  const found = known.get(moments) ?? { length: 1, lines: [] };
  known.set(moments, found);
  for (; found.length < moments.length; found.length += 1) {
    const line = idleLine(scenario, moments[found.length]!, moments[found.length - 1]!.world);
    if (line !== null) found.lines.push(line);
  }
  return found.lines.filter((line) => line.seq <= seq);
}
