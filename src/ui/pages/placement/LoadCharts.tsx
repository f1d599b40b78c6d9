/** The load of each scheme on one scale: stored copies, requests, or a histogram. Own keys start with a table. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { ownKeysIn } from '#app/tool-pages/placement/own-keys.ts';
import { placement } from '#app/tool-pages/placement/placement-store.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { KeyTable } from './KeyTable.tsx';
import { LoadBars } from './LoadBars.tsx';
import { LoadHistogram } from './LoadHistogram.tsx';
import { OwnerTable } from './OwnerTable.tsx';
import { isSkewed, showsNewest, type ResultsProps } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

type Kind = 'keys' | 'owners' | 'newest' | 'copies' | 'requests' | 'histogram';

function defaultKind(all: readonly PlacementStats[], hasOwnKeys: boolean): Kind {
  if (all[0]?.exercise) return 'keys';
  if (hasOwnKeys) return 'owners';
  if (all.some(showsNewest)) return 'newest';
  return all.some(isSkewed) ? 'requests' : 'copies';
}

export function LoadCharts({ results }: ResultsProps) {
  const strings = useStrings(placementViewStrings).charts;
  const [chosen, choose] = useState<Kind | null>(null);
  const all = results.map(({ stats }) => stats);
  const exercise = all[0]?.exercise;
  const hasOwnKeys =
    useStore(placement, ({ answer }) => answer !== null && ownKeysIn(answer.question.plan.keys) !== null) &&
    all.length > 0;
  const isOffered: { readonly [kind: string]: boolean } = {
    keys: exercise != null,
    owners: hasOwnKeys,
    newest: all[0]?.newest != null,
  };
  const kinds = Object.entries(strings.kinds).filter(([one]) => isOffered[one] ?? true);
  const kind = kinds.some(([one]) => one === chosen) ? chosen! : defaultKind(all, hasOwnKeys);
  const balanceOf = (stats: PlacementStats) =>
    kind === 'copies' ? stats.stored : kind === 'newest' ? stats.newest! : stats.balance;
  const most = Math.max(1, ...all.map(balanceOf).flatMap(({ loads, targets }) => [...loads, ...targets]));
  const legend = [
    ...(kind === 'copies' && all.some(({ width }) => width > 1) ? (['owner', 'replica'] as const) : []),
    ...(kind === 'histogram' && all.some(({ histogram }) => histogram.expected) ? (['theory'] as const) : []),
    ...(kind === 'keys' || kind === 'owners' ? [] : (['fair'] as const)),
  ];
  return (
    <div className={styles.charts}>
      {results.length > 0 && (
        <div className={tool.row}>
          <TitleMenu title={strings.kinds[kind]}>
            <Choices options={kinds} value={kind} onChange={(next) => choose(next as Kind)} />
          </TitleMenu>
          <p className={styles.legend}>
            {legend.map((mark) => (
              <span key={mark} data-mark={mark}>
                {strings.legend[mark]}
              </span>
            ))}
          </p>
        </div>
      )}
      {kind === 'keys' ? (
        <KeyTable keys={exercise!.keys} />
      ) : kind === 'owners' ? (
        <OwnerTable results={results} />
      ) : (
        <div className={styles.pair}>
          {results.map(({ title, stats }, index) => (
            <figure key={index}>
              {kind === 'histogram' ? (
                <LoadHistogram histogram={stats.histogram} all={all.map(({ histogram }) => histogram)} />
              ) : (
                <LoadBars
                  stats={stats}
                  balance={balanceOf(stats)}
                  solid={kind === 'copies' ? stats.owned : balanceOf(stats).loads}
                  most={most}
                />
              )}
              {results.length > 1 && <figcaption>{title}</figcaption>}
            </figure>
          ))}
        </div>
      )}
    </div>
  );
}
