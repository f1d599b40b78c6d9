/** Below the grid of copies: the states that are on screen, and the latest change compared with hash mod N. */
import type { RingChange } from '#model/panels/server-ring.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import type { GridLayout } from './grid-layout.ts';
import styles from './grid.module.css';
import { pointingAt } from './pointed-key.ts';
import { ringStrings } from './strings/en.ts';

interface Props {
  readonly layout: GridLayout;
  readonly comparison: RingChange['comparison'];
}

export function GridFooter({ layout: { states, columns, perColumn, footer }, comparison }: Props) {
  const strings = useStrings(ringStrings);
  const embedded = useLabState((state) => state.embedded);
  return (
    <>
      <div className={styles.legend}>
        <p>
          {states.map((state) => (
            <span key={state}>
              <i className={styles.cell} data-state={state} /> {strings.states[state]}
            </span>
          ))}
          {perColumn > 1 && <span>{strings.perColumn(perColumn)}</span>}
        </p>
      </div>
      {comparison !== undefined && footer !== 'none' && (
        <div className={styles.comparison} data-compact={footer === 'lowComparison' || undefined}>
          <p>
            <strong>{strings.changeOwner}</strong> <span>{strings.firstReplica}</span>
            {!embedded && !isSavedPage && <a href="#/placement?example=virtual-nodes">{strings.whyVirtualNodes}</a>}
          </p>
          {(['ring', 'modulo'] as const).map((scheme) => (
            <div key={scheme} className={styles.dots}>
              <span>{strings.schemes[scheme]} </span>
              {columns.map(({ key, moves }) => (
                <i key={key} data-moves={moves?.[scheme]} {...pointingAt(key)} />
              ))}
              <span className={styles.margin}>
                <b className={styles.number}>{comparison[scheme]}</b> {strings.outOf(comparison.all)}
              </span>
            </div>
          ))}
        </div>
      )}
    </>
  );
}
