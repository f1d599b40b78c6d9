/** The user's own keys, with one row per key and one column per scheme. A key that moved shows its old and new owner. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { placement } from '#app/tool-pages/placement/placement-store.ts';
import { writeKey } from '#placement/key-list.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { listKeyOwners } from './key-owners.ts';
import type { ResultsProps } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

const MAX_ROWS = 500;

export function OwnerTable({ results }: ResultsProps) {
  const { charts, exercise } = useStrings(placementViewStrings);
  const plan = useStore(placement, ({ answer }) => answer!.question.plan);
  const keys = useMemo(
    () =>
      listKeyOwners(
        plan,
        results.map(({ stats }) => stats),
      ),
    [plan, results],
  );
  const hidden = keys.slice(MAX_ROWS);
  const hiddenMoves = hidden.filter(({ owners }) => owners.some(({ before }) => before !== null)).length;
  return (
    <div className={styles.owners} role="region" aria-label={charts.kinds.owners} tabIndex={0} data-rows>
      <table>
        <thead>
          <tr>
            {[exercise.rows.key, ...results.map(({ title }) => title)].map((title, column) => (
              <th key={column} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keys.slice(0, MAX_ROWS).map(({ name, owners }) => (
            <tr key={name}>
              <th scope="row">{writeKey(name)}</th>
              {owners.map(({ before, now }, column) => (
                <td key={column}>{before === null ? now : <b>{`${before} → ${now}`}</b>}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {hidden.length > 0 && <p>{charts.moreKeys(hidden.length, hiddenMoves)}</p>}
    </div>
  );
}
