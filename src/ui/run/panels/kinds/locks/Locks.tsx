/** The lock panel: a summary sentence and the chart, followed by holders, queues, protected lists and counters. */
import { ChevronRight, Lock } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { LockPanel } from '#model/panels/panels.ts';
import { useOtherPanel } from '#ui/run/panels/use-other-panel.ts';
import { Lines, SeverityIcon, Summary } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { TableView } from '#ui/run/panels/kinds/table/TableView.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Chart, ChartKey, Legend } from './Chart.tsx';
import { ComparedChart } from './ComparedChart.tsx';
import styles from './Locks.module.css';
import { colourOf, Sign } from './marks.tsx';

/** `explained` shows the legend. */
export function Locks({ panel, explained }: { readonly panel: LockPanel; readonly explained: boolean }) {
  const tip = useTip();
  return (
    <div className={styles.panel} {...tip.handlers}>
      <SentenceAndBars panel={panel} explained={explained} />
      <LaterTip tip={tip} />
    </div>
  );
}

/** The holders, queues, protected lists, counters and limits that go with the picture. */
export function LockDetails({ panel }: { readonly panel: LockPanel }) {
  const { holders, lists, counts, limits } = panel;
  const tip = useTip();
  return (
    <div className={styles.panel} {...tip.handlers}>
      <div className={styles.details}>
        <div>
          <TableView panel={holders} />
          {!panel.queuesFirst && <Queues panel={panel} />}
        </div>
        <div>
          {lists.map((list) => (
            <List key={list.title} {...list} />
          ))}
          <h2>{counts.title}</h2>
          <Figures {...counts} />
        </div>
      </div>
      <Lines lines={limits.met} />
      <details className={styles.limits}>
        <summary>
          <ChevronRight size={14} aria-hidden />
          {limits.title}
        </summary>
        <Lines lines={limits.all} />
      </details>
      <LaterTip tip={tip} />
    </div>
  );
}

/**
 * While a question is open, the bars stay visible. The sentence and red highlights are hidden because they reveal the
 * answer.
 */
export function SentenceAndBars({
  panel,
  explained = true,
}: {
  readonly panel: LockPanel;
  readonly explained?: boolean;
}) {
  const { legend } = useStrings(kindStrings);
  const other = useOtherPanel(panel);
  return (
    <div className={styles.picture} data-facts data-rows>
      {other === undefined && <Summary statement={panel.summary} />}
      {panel.queuesFirst && <Queues panel={panel} />}
      {other === undefined ? <Chart panel={panel} /> : <ComparedChart panel={panel} other={other} />}
      {explained ? <Legend legend={panel.legend} label={legend} /> : other === undefined && <ChartKey {...panel} />}
    </div>
  );
}

function Queues({ panel }: { readonly panel: LockPanel }) {
  return panel.queues.map((queue) => <Queue key={queue.title} {...queue} />);
}

function Queue({ title, places }: LockPanel['queues'][number]) {
  const arrows = places.flatMap(({ watches, client }, from) => watches.map((to) => ({ from, to, client })));
  return (
    <div className={styles.titled}>
      <h2>{title}</h2>
      <div className={styles.queue} style={{ '--places': places.length } as CSSProperties}>
        {arrows.map(({ from, to, client }) => (
          <span
            key={`${from} ${to}`}
            className={styles.arrow}
            style={{ ...colourOf(client), '--to': to, '--length': from - to } as CSSProperties}
          />
        ))}
        <ol aria-label={title}>
          {places.map(({ title: name, client, holds, label, state, text }, index) => (
            <li key={index} style={colourOf(client)} data-holds={holds} aria-label={text} data-tip={text}>
              <span className={styles.place}>
                <strong>
                  {holds && <Lock size={11} strokeWidth={2.5} aria-hidden />}
                  {name}
                </strong>
                {label}
              </span>
              <span>{state}</span>
            </li>
          ))}
        </ol>
      </div>
    </div>
  );
}

function List(list: LockPanel['lists'][number]) {
  return (
    <>
      <h2>{list.title}</h2>
      <Figures {...list} />
      <ol className={styles.operations} aria-label={list.title}>
        {list.operations.map(({ kind, client, label, text }, index) => (
          <li key={index} style={colourOf(client)} aria-label={text} data-tip={text}>
            <Sign kind={kind} />
            {label}
          </li>
        ))}
      </ol>
    </>
  );
}

function Figures({ figures }: LockPanel['counts']) {
  return (
    <dl className={styles.figures}>
      {figures.map(({ name, value, mood }) => (
        <div key={name} data-mood={mood}>
          <dt>{name}</dt>
          <dd>
            {mood === 'bad' && <SeverityIcon mood={mood} size={13} />}
            {value}
          </dd>
        </div>
      ))}
    </dl>
  );
}
