/** The headline's figures as bars: the keys that change owner, or those that have lost copies. */
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { findBaseline, type ResultsProps } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

export function Shares({ results }: ResultsProps) {
  const { numbers } = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  if (results[0] === undefined) return null;
  const { moves, loss, owners } = results[0].stats;
  const baseline = findBaseline(results, language);
  const heading = loss && !moves ? numbers.lost : numbers.changeOwner;
  return (
    <section className={styles.shares} aria-label={heading}>
      <div className={tool.row}>
        <h2>{heading}</h2>
      </div>
      {moves && (
        <>
          <Share title={numbers.ideal} share={moves.even} colour="var(--line-strong)" />
          {results.map(({ title, stats }) => (
            <Share key={title} title={title} share={stats.moves?.share ?? 0} />
          ))}
          {baseline && <Share {...baseline} />}
        </>
      )}
      {loss && !moves && (
        <>
          <Share title={numbers.someCopy} share={loss.someCopy / owners.length} colour="var(--warn)" />
          <Share title={numbers.majority} share={loss.majority / owners.length} colour="var(--bad)" />
          <Share title={numbers.everyCopy} share={loss.everyCopy / owners.length} colour="var(--bad)" />
        </>
      )}
      {!loss && !moves && <p>{numbers.nothingYet}</p>}
    </section>
  );
}

function Share({
  title,
  share,
  colour = 'var(--ink)',
}: {
  readonly title: string;
  readonly share: number;
  readonly colour?: string;
}) {
  const { percent } = useStrings(placementViewStrings);
  return (
    <p className={styles.share}>
      <span title={title}>{title}</span>
      <b>{percent(share)}</b>
      <i>
        <i style={{ width: `${100 * share}%`, background: colour }} />
      </i>
    </p>
  );
}
