/** The State, Clients and Checks tabs of the side drawer. */
import { Tabs } from '@base-ui/react/tabs';
import { useRef } from 'react';
import { useStore } from 'zustand';
import { isAttached } from '#app/run/branch.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Clients } from './clients/Clients.tsx';
import styles from './Panels.module.css';
import { Properties } from './properties/Properties.tsx';
import { Rules } from './rules/Rules.tsx';
import { Settings } from './rules/Settings.tsx';
import { State } from './State.tsx';
import { panelStrings } from './strings/en.ts';
import { usePictures } from './use-pictures.ts';

export function DrawerTab({ tab }: { readonly tab: 'state' | 'clients' | 'laws' }) {
  const scroller = useRef<HTMLDivElement>(null);
  return (
    <Tabs.Panel ref={scroller} value={tab} className={styles.scroller}>
      {tab === 'state' && <StateTab />}
      {tab === 'clients' && <Clients scroller={scroller} />}
      {tab === 'laws' && <Checks />}
    </Tabs.Panel>
  );
}

function StateTab() {
  const { pictures, state } = usePictures();
  return <State state={state} main={pictures[0]?.panels[0]} />;
}

/** The properties that are checked, the rules that protect them, and the settings. Attached programs have only the first. */
function Checks() {
  const { tabs } = useStrings(panelStrings);
  const opened = useLab().screen.drawers;
  const part = useStore(opened, ({ tab }) => (tab === 'rules' || tab === 'settings' ? tab : 'laws'));
  if (useLabState(isAttached)) return <Properties />;
  return (
    <>
      <div className={styles.segments} role="group" aria-label={tabs.checks}>
        {(['laws', 'rules', 'settings'] as const).map((id) => (
          <button
            key={id}
            type="button"
            aria-pressed={id === part}
            onClick={() => opened.setState({ tab: id, item: null })}
          >
            {tabs[id]}
          </button>
        ))}
      </div>
      {part === 'laws' && <Properties />}
      {part === 'rules' && <Rules />}
      {part === 'settings' && <Settings />}
    </>
  );
}
