/** The store's page: the design on the left, the live picture and its charts in the middle, and the checks on the right. */
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { addressOfSubject, STORE } from '#app/tool-pages/load/load-address.ts';
import { openTest } from '#app/tool-pages/load/load-store.ts';
import { Actions } from '#ui/pages/load/Actions.tsx';
import { LinkProblem } from '#ui/pages/load/LinkProblem.tsx';
import { Segments } from '#ui/pages/load/Segments.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useLoadTest } from '#ui/pages/load/use-load-test.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import content from '#ui/shared/page/content.module.css';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { ChecksPane } from './checks/ChecksPane.tsx';
import { DesignForm } from './DesignForm.tsx';
import { activeDetour, detours } from './detour.ts';
import { RunPane } from './run/RunPane.tsx';
import styles from './store.module.css';
import { storePageStrings } from './strings/en.ts';

const TABS = ['live', 'charts', 'design', 'checks'] as const;

export function StorePage({ title, query }: PageProps) {
  const strings = useStrings(storePageStrings);
  const { tabs } = useStrings(loadPageStrings);
  const { test, problem, measured } = useLoadTest(STORE, query);
  const detour = activeDetour(useStore(detours), test);
  const isNarrow = useMedia('(width < 900px)');
  const [chosen, setTab] = useState<(typeof TABS)[number]>('live');
  const [visited, setVisited] = useState(detour);
  if (visited !== detour) {
    setVisited(detour);
    if (isNarrow && detour !== null) setTab('charts');
  }
  // On a wider screen the run is always visible, so the tabs only choose what is beside it.
  const offered = isNarrow ? TABS : TABS.slice(2);
  const tab = measured !== null && offered.includes(chosen) ? chosen : 'design';
  const scheduleFault = (): void => {
    flushSync(() => setTab('design'));
    const field = document.querySelector<HTMLElement>('[data-new-fault] select');
    field?.scrollIntoView({ block: 'center' });
    field?.focus();
  };
  const actions = (
    <>
      <a className={`${controls.plain} ${content.link} ${page.wideOnly}`} href={addressOfSubject(STORE)}>
        {strings.scenarios}
      </a>
      {measured !== null && <Actions />}
    </>
  );
  return (
    <ViewFrame title={title} text={strings.text} fill actions={actions}>
      <LinkProblem />
      {detour !== null && (
        <p className={styles.detour}>
          <span role="status">{strings.detour.text(detour.title)}</span>
          <button type="button" className={controls.button} onClick={() => openTest(detour.from)}>
            {strings.detour.back}
          </button>
        </p>
      )}
      {test !== null && (
        <div className={styles.body} data-tab={tab}>
          <div className={styles.tabs}>
            <Segments
              label={tabs.label}
              options={offered.map((value) => [value, strings.tabs[value]])}
              value={tab}
              onChange={setTab}
            />
          </div>
          <div className={styles.design}>
            <DesignForm test={test} problem={problem} />
          </div>
          {measured !== null && <RunPane {...measured} isOutdated={problem !== null} scheduleFault={scheduleFault} />}
          {measured !== null && (
            <ChecksPane
              test={measured.test}
              checked={detour?.keepsChecks && detour.to === test ? detour.from : measured.test}
            />
          )}
        </div>
      )}
    </ViewFrame>
  );
}
