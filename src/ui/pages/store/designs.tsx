/** The ready-made designs, and the warnings beside the settings that cause them. */
import { TriangleAlert } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { designOf, variantNameOf, withComparedDesign, withDesign } from '#app/tool-pages/load/designs.ts';
import { compareRuns, loadPage, runTest } from '#app/tool-pages/load/load-store.ts';
import { specsOf, titleOf, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import type { Design, DesignWarning } from '#model/load/design-review.ts';
import { sentenceIn, type Sentence } from '#model/sentence.ts';
import type { SettingNote } from '#ui/pages/load/form/Form.tsx';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { visitExperiment } from './detour.ts';
import styles from './store.module.css';
import { storePageStrings } from './strings/en.ts';

/** Describes a ready-made design, and warns about risky settings. */
export function useDesignNotes(): readonly SettingNote[] {
  const { measured, problem } = useStore(loadPage);
  const language = useLabState((state) => state.language);
  return useMemo(() => {
    if (problem !== null) return [];
    const { test, runs } = measured!;
    const measurable = test.plugin.measurable!;
    const about = measurable.titles[language][`design/${designOf(test)?.id}`]?.watch;
    const warnings = (measurable.warnings?.(runs[0]!.spec.scenario) ?? []).map((warning) => ({
      settings: warning.settings,
      node: <Warning key={warning.id} test={test} warning={warning} />,
    }));
    const node = about && (
      <p key="about" className={styles.about}>
        {about}
      </p>
    );
    return [...warnings, { settings: [], node }];
  }, [measured, problem, language]);
}

function useDesigns() {
  const test = useStore(loadPage, (state) => state.test!);
  const language = useLabState((state) => state.language);
  const { designs = [] } = test.plugin.measurable!;
  const nameOf = (design: Design): string => titleOf(test.plugin, variantNameOf(design), language);
  const find = (id: string): Design => designs.find((design) => design.id === id)!;
  return { test, language, designs, current: useMemo(() => designOf(test), [test]), nameOf, find };
}

export function DesignMenu() {
  const strings = useStrings(storePageStrings).design;
  const { test, designs, current, nameOf, find } = useDesigns();
  return (
    <TitleMenu title={current === undefined ? strings.own : nameOf(current)}>
      <Choices
        label={strings.title}
        options={designs.map((design) => [design.id, nameOf(design)])}
        value={current?.id ?? ''}
        onChange={(id) => runTest(withDesign(test, find(id)))}
      />
    </TitleMenu>
  );
}

export function CompareWith() {
  const strings = useStrings(storePageStrings).design;
  const { test, language, designs, current, nameOf, find } = useDesigns();
  const [refusal, setRefusal] = useState<{ readonly test: LoadTest; readonly text: Sentence } | null>(null);
  const compare = (id: string): void => {
    const compared = withComparedDesign(test, find(id));
    const specs = specsOf(compared);
    if ('field' in specs) setRefusal({ test, text: specs.text });
    else compareRuns(compared);
  };
  const others = designs.filter(
    (one) => one !== current && test.variants.every(({ name }) => name !== variantNameOf(one)),
  );
  return (
    <>
      <Field label={strings.compare} hint={strings.compareHint}>
        <Select
          value=""
          options={[['', strings.choose], ...others.map((one) => [one.id, nameOf(one)] as const)]}
          onChange={compare}
        />
      </Field>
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
