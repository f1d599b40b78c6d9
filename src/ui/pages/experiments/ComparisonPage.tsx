/** The layout of a page that compares systems: its main conclusions, the table of experiments, and anything further. */
import type { ReactNode } from 'react';
import { updatePage } from '#app/site/address/history.ts';
import type { PagePath } from '#app/site/address/site-address.ts';
import { decodePair, encodePair } from '#app/tool-pages/experiments/pair-link.ts';
import type { Suite } from '#app/tool-pages/experiments/suite.ts';
import type { KnownPlugins } from '#ui/shared/loading/use-plugins.ts';
import { ViewFrame } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './experiments.module.css';
import { ExperimentTable, type TableTexts } from './ExperimentTable.tsx';
import { experimentTableStrings } from './strings/en.ts';

interface Props {
  readonly title: string;
  readonly page: PagePath;
  readonly query: string;
  readonly suite: Suite;
  readonly plugins: KnownPlugins;
  readonly texts: {
    readonly text: string;
    readonly conclusions: readonly string[];
    readonly failed: string;
    readonly table: TableTexts;
  };
  readonly children?: ReactNode;
}

export function ComparisonPage({ title, page, query, suite, plugins: { known, retry }, texts, children }: Props) {
  const strings = useStrings(experimentTableStrings);
  const lab = useLab();
  const { pair, unknown } = decodePair(suite, query);
  const needed = known.filter(({ name }) => suite.systems.some((system) => suite.protocolOf(system) === name));
  return (
    <ViewFrame title={title} text={texts.text}>
      <div className={styles.body}>
        <ul className={styles.conclusions}>
          {texts.conclusions.map((conclusion) => (
            <li key={conclusion}>{conclusion}</li>
          ))}
        </ul>
        {needed.some(({ failed }) => failed) && (
          <p className={styles.failed} role="alert">
            {texts.failed}
            <button type="button" className={controls.button} onClick={retry}>
              {strings.again}
            </button>
          </p>
        )}
        {unknown !== null && (
          <p className={styles.failed} role="alert">
            {strings.unknownSystem(unknown)}
          </p>
        )}
        <ExperimentTable
          suite={suite}
          plugins={needed}
          texts={texts.table}
          chosen={pair}
          setChosen={(next) => updatePage(lab, page, encodePair(suite, next))}
        />
        {children}
      </div>
    </ViewFrame>
  );
}
