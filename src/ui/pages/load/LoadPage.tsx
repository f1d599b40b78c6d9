/** The load test: a form on the left, and the results of measuring it on the right. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Actions } from './Actions.tsx';
import { Form } from './form/Form.tsx';
import { LinkProblem } from './LinkProblem.tsx';
import styles from './load.module.css';
import { Results } from './results/Results.tsx';
import { Segments } from './Segments.tsx';
import { loadPageStrings } from './strings/en.ts';
import { useLoadTest } from './use-load-test.ts';

const ConfigPane = lazyPart(async () => (await import('./ConfigPane.tsx')).ConfigPane);

export function LoadPage({ title, query }: PageProps) {
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const { test, problem, measured } = useLoadTest('load', query);
  const [tab, setTab] = useState<'results' | 'settings'>('results');
  const isPasting =
    useStore(configDraftOf(useLab()), ({ isOpen }) => isOpen) &&
    test?.plugin.loadForm?.[language].acceptsConfigFile === true;
  // On a phone, the file and then its results take the place of the form.
  if (isPasting && tab !== 'results') setTab('results');
  return (
    <ViewFrame title={title} text={strings.text} fill actions={measured === null ? undefined : <Actions />}>
      <LinkProblem />
      <div className={styles.tabs} data-hidden={isPasting}>
        <Segments
          label={strings.tabs.label}
          options={(['results', 'settings'] as const).map((value) => [value, strings.tabs[value]])}
          value={tab}
          onChange={setTab}
        />
      </div>
      <div className={styles.body} data-tab={measured === null && !isPasting ? 'settings' : tab}>
        {test !== null && <Form test={test} problem={problem} />}
        <LazyPart>{isPasting && <ConfigPane />}</LazyPart>
        {measured !== null && !isPasting && <Results {...measured} isOutdated={problem !== null} />}
      </div>
    </ViewFrame>
  );
}
