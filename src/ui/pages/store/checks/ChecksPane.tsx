/** The bottleneck and the properties of the selected run, and the checklist and the sweep of the design. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import { loadPage, selectedRun } from '#app/tool-pages/load/load-store.ts';
import { specsOf, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import { openSecond } from '#app/tool-pages/load/open-second.ts';
import { keepTrialsOf, runTrials, sweepRuns } from '#app/tool-pages/load/trials.ts';
import type { Millis } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { Checks } from '#ui/pages/load/results/details.tsx';
import results from '#ui/pages/load/results/results.module.css';
import { runTitle } from '#ui/pages/load/results/Variants.tsx';
import { Segments } from '#ui/pages/load/Segments.tsx';
import styles from '#ui/pages/store/store.module.css';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Checklist } from './Checklist.tsx';
import { Sweep } from './Sweep.tsx';

const PARTS = ['checklist', 'sweep', 'properties'] as const;

interface Props {
  readonly test: LoadTest;
  /** The test whose design is checked. It differs from `test` while one of its checks is open. */
  readonly checked: LoadTest;
}

export function ChecksPane({ test: { plugin }, checked }: Props) {
  const lab = useLab();
  const strings = useStrings(storePageStrings);
  const language = useLabState((state) => state.language);
  const { key, spec } = useStore(loadPage, selectedRun);
  const report = useStore(measurements, ({ measure }) => measure.get(key)?.result ?? null);
  const [part, setPart] = useState<(typeof PARTS)[number]>('checklist');
  const bottleneck = report && plugin.measurable!.bottleneck?.(spec.scenario, report);
  const designs = useMemo(() => {
    const specs = specsOf(checked);
    const titleAt = (index: number) => runTitle(checked, checked.variants[index - 1]?.name ?? null, language);
    return 'field' in specs ? [] : specs.map(({ scenario }, index) => ({ scenario, title: titleAt(index) }));
  }, [checked, language]);
  const main = designs[0]?.scenario;
  useEffect(() => main && keepTrialsOf(main), [main]);
  const startSweep = (): void => {
    setPart('sweep');
    runTrials(
      plugin,
      designs.flatMap(({ scenario }) => sweepRuns(plugin, scenario)),
    );
  };
  const openFailure = (time: Millis, event: number | undefined, property: string): void => {
    const wrong = report!.wrongAnswers?.listed.find((one) => one.seq === event && one.property === property);
    void (wrong ? followRequest(lab, plugin, spec, time, wrong) : openSecond(lab, plugin, spec, time, event));
  };
  return (
    <section className={`${results.figures} ${styles.checks}`} aria-label={strings.tabs.checks}>
      <section className={results.card} aria-label={strings.bottleneck.title}>
        <h2>{strings.bottleneck.title}</h2>
        <p className={styles.bottleneck} data-known={Boolean(bottleneck)}>
          {bottleneck ? sentenceIn(bottleneck.text, language) : strings.bottleneck.pending}
        </p>
        {bottleneck?.suggestsSweep === true && (
          <button type="button" className={controls.button} onClick={startSweep}>
            {strings.bottleneck.sweep}
          </button>
        )}
      </section>
      <div className={styles.parts}>
        <Segments
          label={strings.checks.label}
          options={PARTS.map((one) => [one, strings.checks[one]])}
          value={part}
          onChange={setPart}
        />
      </div>
      {part === 'checklist' && main !== undefined && <Checklist test={checked} scenario={main} />}
      {part === 'sweep' && main !== undefined && <Sweep test={checked} designs={designs} />}
      <div hidden={part !== 'properties'}>
        {report === null ? (
          <section className={`${results.card} ${controls.soft}`}>{strings.checks.pending}</section>
        ) : (
          <Checks plugin={plugin} report={report} open={openFailure} />
        )}
      </div>
    </section>
  );
}
