/** The load test's form, with ready-made designs above it and warnings beside the settings that cause them. */
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { designOf, variantNameOf, withComparedDesign, withDesign } from '#app/tool-pages/load/designs.ts';
import { loadPage, runTest } from '#app/tool-pages/load/load-store.ts';
import {
  MAX_RUNS,
  specsOf,
  titleOf,
  withPinnedRun,
  type LoadTest,
  type TestProblem,
} from '#app/tool-pages/load/load-test.ts';
import type { DesignWarning } from '#model/design-review.ts';
import { sentenceIn, type Sentence } from '#model/sentence.ts';
import { ExperimentPicker, Form } from '#ui/pages/load/form/Form.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { visitExperiment } from './detour.ts';
import styles from './store.module.css';
import { storePageStrings } from './strings/en.ts';

export function DesignForm({ test, problem }: { readonly test: LoadTest; readonly problem: TestProblem | null }) {
  const strings = useStrings(storePageStrings).design;
  const { experiment } = useStrings(loadPageStrings);
  const { plugin } = test;
  const scenario = useStore(loadPage, ({ measured }) => measured?.runs[0]!.spec.scenario);
  const warnings = (scenario && problem === null && plugin.measurable!.warnings?.(scenario)) || [];
  const form = plugin.loadForm!.en;
  const isVisible = (key: string) =>
    form.groups.some(({ common }) => common.includes(key)) && form.applies?.(key, test.setup.settings) !== false;
  // A warning about settings that are folded away goes to the top.
  const below = (key: string | undefined) =>
    warnings
      .filter(({ settings }) => settings.find(isVisible) === key)
      .map((warning) => <Warning key={warning.id} test={test} warning={warning} />);
  const head = (
    <>
      <DesignPickers test={test} canCompare={problem === null} />
      <label className={page.field}>
        {experiment}
        <ExperimentPicker test={test} />
      </label>
      <a className={styles.link} href={addressOfSubject(plugin.protocol.name)}>
        {strings.lessons}
      </a>
      {below(undefined)}
    </>
  );
  return <Form test={test} problem={problem} head={head} below={below} />;
}

function DesignPickers({ test, canCompare }: { readonly test: LoadTest; readonly canCompare: boolean }) {
  const strings = useStrings(storePageStrings).design;
  const language = useLabState((state) => state.language);
  const { designs = [], titles } = test.plugin.measurable!;
  const current = designOf(test);
  const [refusal, setRefusal] = useState<{ readonly test: LoadTest; readonly text: Sentence } | null>(null);
  const find = (id: string) => designs.find((design) => design.id === id);
  const options = (list: typeof designs) =>
    list.map((design) => (
      <option key={design.id} value={design.id}>
        {titleOf(test.plugin, variantNameOf(design), language)}
      </option>
    ));
  const compare = (id: string): void => {
    const compared = find(id) === undefined ? withPinnedRun(test) : withComparedDesign(test, find(id)!);
    const specs = specsOf(compared);
    if ('field' in specs) return setRefusal({ test, text: specs.text });
    runTest(compared);
    loadPage.setState({ selected: null, overlay: true });
  };
  return (
    <>
      <label className={page.field}>
        {strings.title}
        <select
          className={controls.field}
          value={current?.id ?? ''}
          onChange={({ target }) => runTest(withDesign(test, find(target.value)!))}
        >
          {current === undefined && <option value="">{strings.own}</option>}
          {options(designs)}
        </select>
      </label>
      {current !== undefined && <p className={styles.about}>{titles[language][`design/${current.id}`]?.watch}</p>}
      <label className={page.field} title={strings.compareHint}>
        {strings.compare}
        <select
          className={controls.field}
          value=""
          disabled={!canCompare || test.variants.length + 1 >= MAX_RUNS}
          onChange={({ target }) => compare(target.value)}
        >
          <option value="">{strings.choose}</option>
          <option value="/pin">{strings.current}</option>
          {options(
            designs.filter((one) => one !== current && test.variants.every(({ name }) => name !== variantNameOf(one))),
          )}
        </select>
      </label>
      {refusal?.test === test && (
        <p className={page.problem} role="alert">
          {strings.incomparable(sentenceIn(refusal.text, language))}
        </p>
      )}
    </>
  );
}

function Warning({
  test,
  warning: { text, experiment },
}: {
  readonly test: LoadTest;
  readonly warning: DesignWarning;
}) {
  const lab = useLab();
  const { showMe } = useStrings(storePageStrings).design;
  const language = useLabState((state) => state.language);
  const title = titleOf(test.plugin, experiment, language);
  return (
    <p className={styles.warning} role="note">
      <TriangleAlert size={14} aria-hidden />
      <span>
        {sentenceIn(text, language)}{' '}
        {experiment !== test.experiment && (
          <button
            type="button"
            className={controls.link}
            title={title}
            onClick={() => visitExperiment(lab, test, experiment, title)}
          >
            {showMe}
          </button>
        )}
      </span>
    </p>
  );
}
