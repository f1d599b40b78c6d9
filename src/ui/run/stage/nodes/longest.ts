/**
 * What a full ring stands for: the longest that any timer of its kind could have run, as far as the run has come. Most
 * settings give that at once; pauses that grow from try to try have a new measure when one is longer than all before. All
 * rings of a kind have the same measure, so the emptiest runs out first.
 */
import { kindOfTimer, type Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

interface Measure {
  readonly seq: number;
  readonly kind: string;
  readonly longest: Millis;
}

/** By the moments of a branch, which only ever grow: each is read once. */
const measures = new WeakMap<readonly Moment[], { read: number; readonly found: Measure[] }>();

/** At a moment, on a clock that is right. */
export function longestTimeout(moments: readonly Moment[], seq: number, timer: string): Millis {
  const known = measures.get(moments) ?? { read: 0, found: [] };
  measures.set(moments, known);
  const { found } = known;
  const longest = (kind: string, upTo: number) =>
    found.findLast((measure) => measure.kind === kind && measure.seq <= upTo)?.longest ?? 1;
  for (; known.read <= seq; known.read++)
    for (const effect of moments[known.read]!.effects) {
      if (effect.type !== 'setTimer') continue;
      const kind = kindOfTimer(effect.timer);
      if (effect.after[1] > longest(kind, seq)) found.push({ seq: known.read, kind, longest: effect.after[1] });
    }
  return longest(kindOfTimer(timer), seq);
}
