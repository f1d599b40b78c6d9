/** One run, enlarged: the lab's own stage, panels or timeline. */
import type { LockPanel, Panel } from '#model/panels.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { PluginPanel } from '#ui/run/panels/PluginPanel.tsx';
import { logsAmong, type LogRows } from '#ui/run/panels/logs/log-table.ts';
import { LogTable } from '#ui/run/panels/logs/LogTable.tsx';
import { useNow } from '#ui/run/now.ts';
import { interaction } from '#ui/run/stage/interaction/interaction.ts';
import { Stage } from '#ui/run/stage/Stage.tsx';
import { SpaceTime } from '#ui/run/timeline/SpaceTime.tsx';
import { useProtocolStrings, useView, useStrings } from '#ui/shared/use-lab.ts';
import { largeLayout } from './large-layout.ts';
import styles from './presentation.module.css';
import type { PresentationStrings } from './strings/en.ts';
import { presentationStrings } from './strings/strings.ts';

const SentenceAndBars = lazyPart(async () => (await import('#ui/run/panels/kinds/locks/Locks.tsx')).SentenceAndBars);

export type ViewName = keyof PresentationStrings['views'];

/** Larger tables show epochs alone, as the figures of the Raft paper do. */
const LABELLED = { columns: 6, rows: 5 } as const;

export function LargeView({ view }: { readonly view: ViewName }) {
  const { views } = useStrings(presentationStrings);
  const part = view === 'logs' || view === 'locks' ? 'stage' : view;
  return (
    <div className={styles.view}>
      <section className={styles.window} aria-label={views[part]}>
        <div className={styles.enlarged}>
          {part === 'stage' && <Stage interaction={interaction} arrange={largeLayout} />}
          {part === 'panels' && <AllPanels />}
          {part === 'timeline' && <SpaceTime />}
        </div>
      </section>
      {view === 'logs' && <Logs />}
      {view === 'locks' && <Locks />}
    </div>
  );
}

function usePanels(): readonly Panel[] {
  const { moment, checkState } = useNow();
  return useView().panels(moment, checkState.observed);
}

export function useLogs(): LogRows | null {
  return logsAmong(usePanels(), useProtocolStrings());
}

function Logs() {
  const strings = useStrings(presentationStrings);
  const logs = useLogs();
  if (logs === null) return null;
  return (
    <div className={styles.logs} tabIndex={0} data-facts>
      <h2>{strings.logs(logs.title, logs.epochWord)}</h2>
      <LogTable logs={logs} labelled={logs.indices.length <= LABELLED.columns && logs.rows.length <= LABELLED.rows} />
    </div>
  );
}

export function useLocks(): LockPanel | undefined {
  return usePanels().find((panel) => panel.type === 'locks');
}

function Locks() {
  const panel = useLocks();
  if (panel === undefined) return null;
  return (
    <div className={`${styles.window} ${styles.locks}`}>
      <div className={styles.enlarged}>
        <div className={styles.panels} tabIndex={0}>
          <LazyPart>
            <SentenceAndBars panel={panel} />
          </LazyPart>
        </div>
      </div>
    </div>
  );
}

function AllPanels() {
  return (
    <div className={styles.panels} tabIndex={0}>
      {usePanels().map((panel) => (
        <PluginPanel key={panel.id} panel={panel} titled explained={false} />
      ))}
    </div>
  );
}
