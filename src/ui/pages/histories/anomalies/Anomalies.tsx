/** Lists the anomalies in a transaction history with their explanations. Each transaction links to its operation. */
import { useId, useMemo } from 'react';
import { anomaliesOf, type ExplainedAnomaly } from '#app/tool-pages/histories/anomalies.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from '#ui/pages/histories/histories.module.css';
import { historyStrings } from '#ui/pages/histories/strings/en.ts';
import { arrowsOf, PICTURE, spotsOf } from './cycle-layout.ts';

/** A cycle with more transactions would be unreadable. */
const MOST = 6;

/** A small diagram of a cycle of transactions. The explanation beside it has the same information as text. */
function CyclePicture({ transactions, reasons }: Pick<ExplainedAnomaly, 'transactions' | 'reasons'>) {
  const tip = useId();
  if (reasons[0]?.kind === null || transactions.length > MOST) return null;
  const spots = spotsOf(transactions.length);
  return (
    <svg className={styles.cycle} viewBox={`0 0 ${PICTURE.width} ${PICTURE.height}`} aria-hidden>
      <marker id={tip} viewBox="0 0 6 6" refX="5" refY="3" markerWidth="6" markerHeight="6" orient="auto">
        <path d="M0 0L6 3L0 6z" />
      </marker>
      {arrowsOf(spots).map(({ path, label, anchor }, at) => (
        <g key={at}>
          <path className={styles.arrow} d={path} markerEnd={`url(#${tip})`} />
          <text x={label.x} y={label.y} textAnchor={anchor}>
            {reasons[at]!.kind?.replace(/^rw.*/, 'rw')}
          </text>
        </g>
      ))}
      {spots.map(({ x, y }, at) => (
        <g key={at}>
          <circle cx={x} cy={y} r={PICTURE.radius} />
          <text x={x} y={y} textAnchor="middle">
            {transactions[at]!.name}
          </text>
        </g>
      ))}
    </svg>
  );
}

interface AnomaliesProps {
  readonly opened: OpenedHistory;
  readonly selected: number | null;
  readonly choose: (id: number) => void;
}

export function Anomalies({ opened, selected, choose }: AnomaliesProps) {
  const strings = useStrings(historyStrings).transactions;
  const language = useLabState((state) => state.language);
  const anomalies = useMemo(() => anomaliesOf(opened, language), [opened, language]);
  if (anomalies.length === 0) return null;
  return (
    <section className={styles.anomalies} aria-label={strings.anomalies}>
      {anomalies.map((anomaly, at) => (
        <Anomaly key={at} anomaly={anomaly} selected={selected} choose={choose} />
      ))}
    </section>
  );
}

function Anomaly({
  anomaly: { name, title, transactions, reasons },
  selected,
  choose,
}: Omit<AnomaliesProps, 'opened'> & { readonly anomaly: ExplainedAnomaly }) {
  const strings = useStrings(historyStrings).transactions;
  return (
    <article>
      <h3>
        <code>{name}</code> {title}
      </h3>
      <CyclePicture transactions={transactions} reasons={reasons} />
      <ol>
        {reasons.map(({ from, to, text }, at) => (
          <li key={at}>
            {from !== null && to !== null && <b>{strings.before(transactions[from]!.name, transactions[to]!.name)}</b>}{' '}
            {text}
          </li>
        ))}
      </ol>
      <ul>
        {transactions.map((transaction) => (
          <li key={transaction.name}>
            <button
              type="button"
              aria-pressed={transaction.transaction === selected}
              onClick={() => choose(transaction.transaction)}
            >
              <b>{transaction.name}</b> {strings.place(transaction.call, transaction.line)}{' '}
              <code>{transaction.text}</code>
            </button>
          </li>
        ))}
      </ul>
    </article>
  );
}
