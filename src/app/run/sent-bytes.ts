/** The size of a run's messages. It is computed only when it is shown, because messages can grow with the data. */
import { tablesAsObjects } from '#base/key-table.ts';
import type { Moment } from '#model/world.ts';

const totals = new WeakMap<Moment, number>();

/** The length as JSON of the messages that were sent up to event `seq`, counting each UTF-16 unit as one byte. */
export function countSentBytes(moments: readonly Moment[], seq: number): number {
  let from = seq;
  while (from > 0 && !totals.has(moments[from]!)) from--;
  let total = totals.get(moments[from]!) ?? 0;
  for (const moment of moments.slice(from + 1, seq + 1)) {
    for (const effect of moment.effects)
      if (effect.type === 'send') total += JSON.stringify(effect.message, tablesAsObjects)?.length ?? 0;
    totals.set(moment, total);
  }
  return total;
}
