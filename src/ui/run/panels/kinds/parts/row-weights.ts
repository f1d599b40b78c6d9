/** How much each row of a picture matters in the round on screen. A low frame scrolls to the heaviest rows. */
import { SMALL_WINDOW } from '#app/screen/drawers.ts';
import type { Panel } from '#model/panels/panels.ts';
import { LOSS_WEIGHT } from '#ui/run/panels/reveal.ts';
import { usePanelBeforeRound } from '#ui/run/panels/use-panels.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';

/** What a row shows, as plain data. It leaves out whatever changes with time alone, such as a deadline. */
export interface RowContent {
  /** Identifies the row from round to round. */
  readonly name: string;
  readonly items: readonly unknown[];
  /** What has been lost, refused or damaged. */
  readonly damage: readonly unknown[];
  /** The row shows that a write or a file was lost. */
  readonly hasLoss?: boolean;
  /** The damage is still going on, so it counts as new. */
  readonly isOngoing?: boolean;
  /** The row is in use, for example by a move or a waiting client. This decides between rows that have not changed. */
  readonly isBusy?: boolean;
}

/**
 * A loss outweighs everything else, however old it is. Next are new damage and a summary that reports a failure. A change
 * outweighs one row of earlier damage.
 */
export const WEIGHTS = { loss: LOSS_WEIGHT, newDamage: 100, verdict: 50, change: 4, damage: 3, busy: 1 };

/** Returns the `data-weight` of each row of `describeRows`. Only a small window looks for what has changed. */
export function useRowWeights<P extends Panel>(
  panel: P,
  describeRows: (panel: P) => readonly RowContent[],
): readonly (number | undefined)[] {
  const before = usePanelBeforeRound(panel, useMedia(SMALL_WINDOW), 'narrated');
  const keysOf = (name: string, items: readonly unknown[]) => items.map((item) => JSON.stringify([name, item]));
  const known =
    before && new Set(describeRows(before).flatMap(({ name, items, damage }) => keysOf(name, [...items, ...damage])));
  const isNew = (name: string, items: readonly unknown[]): boolean =>
    known !== undefined && keysOf(name, items).some((key) => !known.has(key));
  return describeRows(panel).map(({ name, items, damage, hasLoss, isOngoing, isBusy }) => {
    const loss = hasLoss ? WEIGHTS.loss : 0;
    if (isOngoing || isNew(name, damage)) return loss + WEIGHTS.newDamage;
    const weight = loss + (isNew(name, items) ? WEIGHTS.change : 0) + (damage.length > 0 ? WEIGHTS.damage : 0);
    return weight || (isBusy ? WEIGHTS.busy : undefined);
  });
}
