/** The panes that could be computed, in the form that the parts of the page share. */
import type { Language } from '#model/language.ts';
import { changesHealth, type Change } from '#placement/lab/plan.ts';
import type { Answer, PlacementStats } from '#placement/lab/stats.ts';
import { paneTitle } from './pane-title.ts';
import { placementViewStrings, type PlacementViewStrings } from './strings/en.ts';

export interface Result {
  readonly scheme: string;
  readonly title: string;
  readonly stats: PlacementStats;
  /** The latest change, if any has been applied. */
  readonly change: Change | undefined;
}

export interface ResultsProps {
  readonly results: readonly Result[];
}

export function listResults({ question: { plan, at }, paneStats }: Answer, language: Language): readonly Result[] {
  // Results of the second scheme alone would be taken for those of the first.
  if ('id' in paneStats[0]!) return [];
  const change = plan.changes[at - 1];
  return paneStats.flatMap((stats, index) =>
    'id' in stats
      ? []
      : { scheme: plan.panes[index]!.scheme, title: paneTitle(plan.panes, index, language), stats, change },
  );
}

/** A scheme on its own is compared with hash mod N, which ignores weights and racks. */
export function findBaseline(
  [first, second]: readonly Result[],
  language: Language,
): { readonly title: string; readonly share: number } | null {
  if (!first?.stats.moves || second !== undefined || first.scheme === 'mod' || first.stats.exercise) return null;
  if (first.change?.type === 'weigh' || first.change?.type === 'move') return null;
  const { modulo, moduloOfRunning } = placementViewStrings[language].numbers;
  return { title: changesHealth(first.change) ? moduloOfRunning : modulo, share: first.stats.moves.modulo };
}

/** The share of the keys that moved, or else of those with the worst loss, and the words for it. */
export function badgeOf(
  { moves, loss, owners, exercise }: PlacementStats,
  { percent, badges }: PlacementViewStrings,
): readonly [share: string, words: string] | null {
  const worst = (['everyCopy', 'majority', 'someCopy'] as const).find((kind) => loss?.[kind]);
  if (exercise || (!moves && !worst)) return null;
  return [percent(moves ? moves.share : loss![worst!] / owners.length), badges[moves ? 'moved' : worst!]];
}

/** Whether some keys are requested more than once. */
export function isSkewed({ requests, owners }: PlacementStats): boolean {
  return requests > owners.length;
}

/** Whether the result is about the newest keys. A change or a loss takes precedence. */
export function showsNewest({ newest, marks }: PlacementStats): boolean {
  return newest !== null && marks === null;
}
