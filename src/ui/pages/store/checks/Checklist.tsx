/** The design's functional, performance, stability and recovery tests, each with the result of its own runs. */
import { Check, Circle, CircleX, Clock, Minus, Play, TriangleAlert } from 'lucide-react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { LoadTest } from '#app/tool-pages/load/load-test.ts';
import { cancelTrials, runsOf, runTrials, statusOf, trials, type CheckStatus } from '#app/tool-pages/load/trials.ts';
import { CHECKLIST_KINDS } from '#model/load/design-review.ts';
import type { ChecklistItem } from '#model/load/load.ts';
import { sentenceIn } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import results from '#ui/pages/load/results/results.module.css';
import { visitRun } from '#ui/pages/store/detour.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './checks.module.css';

const ICONS = {
  passed: Check,
  failed: CircleX,
  error: TriangleAlert,
  running: Clock,
  waiting: Clock,
  'not-run': Circle,
  'not-applicable': Minus,
} satisfies { readonly [state in CheckStatus['state']]: unknown };

export function Checklist({ test, scenario }: { readonly test: LoadTest; readonly scenario: Scenario }) {
  const strings = useStrings(storePageStrings).checklist;
  const { plugin } = test;
  const items = useMemo(() => plugin.measurable!.checklist?.(scenario) ?? [], [plugin, scenario]);
  const known = useStore(trials);
  const lines = items.map((item) => ({ item, status: statusOf(item, known) }));
  const count = (...states: readonly CheckStatus['state'][]) =>
    lines.filter(({ status }) => states.includes(status.state)).length;
  const [pending, left] = [count('running', 'waiting'), count('running', 'waiting', 'not-run', 'error')];
  return (
    <section className={results.card}>
      <header className={styles.head}>
        <p role="status">
          {pending + count('passed', 'failed') === 0
            ? strings.text
            : strings.tally(count('passed'), count('failed'), left)}
        </p>
        <button
          type="button"
          className={pending > 0 || left === 0 ? controls.button : controls.primary}
          aria-disabled={left === 0}
          onClick={() => (pending > 0 ? cancelTrials() : runTrials(plugin, items.flatMap(runsOf)))}
        >
          {pending > 0 ? strings.cancel : strings.run}
        </button>
      </header>
      {CHECKLIST_KINDS.filter((kind) => items.some((item) => item.kind === kind)).map((kind) => (
        <div key={kind} className={styles.kind}>
          <h3>{strings.kinds[kind]}</h3>
          <ul>
            {lines.map(
              ({ item, status }) =>
                item.kind === kind && <Line key={item.id} test={test} item={item} status={status} />,
            )}
          </ul>
        </div>
      ))}
    </section>
  );
}

function Line({
  test,
  item,
  status,
}: {
  readonly test: LoadTest;
  readonly item: ChecklistItem;
  readonly status: CheckStatus;
}) {
  const lab = useLab();
  const strings = useStrings(storePageStrings).checklist;
  const language = useLabState((state) => state.language);
  const [title, criterion] = [sentenceIn(item.title, language), sentenceIn(item.criterion, language)];
  const { state } = status;
  const Icon = ICONS[state];
  const reason = 'text' in status ? status.text : item.notApplicable;
  return (
    <li data-state={state}>
      <Icon size={15} role="img" aria-label={strings.states[state]} />
      <div>
        <details>
          <summary>{title}</summary>
          <p>{criterion}</p>
        </details>
        {status.state === 'running' && <progress value={status.progress} aria-label={title} />}
        {status.state === 'error' && <p>{status.error}</p>}
        {reason !== null && (
          <p>
            {sentenceIn(reason, language)}{' '}
            {'text' in status && (
              <button
                type="button"
                className={controls.link}
                onClick={() => void visitRun(lab, test, runsOf(item)[status.run]!, title)}
              >
                {strings.open}
              </button>
            )}
          </p>
        )}
      </div>
      {(state === 'not-run' || state === 'error') && (
        <IconButton label={strings.runOne(title)} onClick={() => runTrials(test.plugin, runsOf(item))}>
          <Play size={12} aria-hidden />
        </IconButton>
      )}
    </li>
  );
}
