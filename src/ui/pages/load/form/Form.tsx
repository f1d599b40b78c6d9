/** The settings of a load test. Every change is measured as soon as it is entered. */
import { FileCode } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import { changeSetup, runTest } from '#app/tool-pages/load/load-store.ts';
import {
  formValues,
  isCopy,
  isUnchangedExperiment,
  titleOf,
  type LoadTest,
  type TestProblem,
} from '#app/tool-pages/load/load-test.ts';
import { appStrings } from '#app/strings/en.ts';
import { withoutFullStop } from '#base/prose.ts';
import type { SettingGroup } from '#model/load-form.ts';
import type { Plain } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { openExperiment } from '#ui/pages/load/use-load-test.ts';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Faults } from './Faults.tsx';
import { PresetField, SettingField, SwitchField, TextField } from './fields.tsx';
import styles from './form.module.css';

interface Props {
  readonly test: LoadTest;
  readonly problem: TestProblem | null;
}

interface FormProps extends Props {
  /** Replaces the list of experiments. The faults then come after the design's main settings. */
  readonly head?: ReactNode;
  /** Returns what to show below a setting. */
  readonly below?: (key: string) => ReactNode;
}

export function Form({ test, problem, head, below }: FormProps) {
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const draft = configDraftOf(useLab());
  const { plugin } = test;
  const form = plugin.loadForm?.[language];
  const grouped = form?.groups.flatMap(({ common, rare }) => [...common, ...rare]) ?? [];
  const others = plugin.protocol.settings.map(({ key }) => key).filter((key) => !grouped.includes(key));
  const [first, ...rest] = [...(form?.groups ?? []), { title: strings.form.other, common: [], rare: others }];
  const values = formValues(test);
  const wrong = problem?.field ?? null;
  const shared = { test, values, wrong, below };
  const faults = <Faults test={test} isWrong={wrong === 'plan'} />;
  const groups = rest.map((group) => <Group key={group.title} group={group} {...shared} />);
  const beforeFaults = head === undefined ? 0 : 2;
  const timeField = (field: 'duration' | 'warmUp') => (
    <TextField
      {...strings.form[field]}
      unit={strings.form.seconds}
      value={test[field]}
      isWrong={wrong === field}
      commit={(text) => runTest({ ...test, [field]: text })}
    />
  );
  return (
    <section className={styles.form} aria-label={strings.tabs.settings}>
      {problem !== null && <Problem test={test} problem={problem} />}
      <div className={styles.group}>
        {head ?? <ExperimentPicker test={test} />}
        {form?.acceptsConfigFile && (
          <button type="button" className={controls.button} onClick={() => draft.setState({ isOpen: true })}>
            <FileCode size={14} aria-hidden />
            {strings.config.open}
          </button>
        )}
      </div>
      <Group group={first!} {...shared} always={timeField('duration')}>
        {timeField('warmUp')}
        <TextField
          {...strings.form.seed}
          unit=""
          value={test.setup.seed}
          isWrong={wrong === 'seed'}
          commit={(seed) => changeSetup({ seed: seed.trim() })}
        />
      </Group>
      {groups.slice(0, beforeFaults)}
      {faults}
      {groups.slice(beforeFaults)}
      <Rules test={test} />
    </section>
  );
}

function Problem({ test, problem }: Props & { readonly problem: TestProblem }) {
  const { badValue } = useStrings(loadPageStrings).form;
  const language = useLabState((state) => state.language);
  const clause = withoutFullStop(sentenceIn(problem.text, language));
  const whole = appStrings[language].sentence(clause);
  // The name of a setting keeps its spelling at the start of a sentence.
  const text = /^\w+=/.test(clause) ? clause[0] + whole.slice(1) : whole;
  const setting = test.plugin.strings[language].settings[problem.field ?? ''];
  return (
    <p className={`${page.problem} ${styles.problem}`} role="alert">
      {setting === undefined ? text : badValue(setting.title, text)}
    </p>
  );
}

export function ExperimentPicker({ test }: Pick<Props, 'test'>) {
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const lab = useLab();
  const { plugin, experiment } = test;
  const { experiments } = plugin.measurable!;
  const isUnchanged = isUnchangedExperiment(test);
  return (
    <select
      className={`${controls.field} ${styles.experiment}`}
      aria-label={strings.experiment}
      value={isUnchanged ? experiment! : ''}
      onChange={({ target }) => openExperiment(lab, plugin, target.value)}
    >
      {!isUnchanged && (
        <option value="">
          {experiment === null ? strings.custom : strings.changed(titleOf(plugin, experiment, language))}
        </option>
      )}
      {experiments.map(({ id }) => (
        <option key={id} value={id}>
          {titleOf(plugin, id, language)}
        </option>
      ))}
    </select>
  );
}

interface GroupProps {
  readonly group: SettingGroup;
  readonly test: LoadTest;
  readonly values: ReadonlyMap<string, Plain>;
  readonly wrong: string | null;
  readonly below: FormProps['below'];
  /** Further fields. The children are folded away with the rare settings. */
  readonly always?: ReactNode;
  readonly children?: ReactNode;
}

function Group({ group, test, values, wrong, below, always, children }: GroupProps) {
  const strings = useStrings(loadPageStrings).form;
  const { plugin, base, variants } = test;
  const applies = (key: string) => plugin.loadForm?.en.applies?.(key, test.setup.settings) ?? true;
  const settings = [...group.common, ...group.rare]
    .filter((key) => values.has(key) && (key === wrong || applies(key)))
    .flatMap((key) => plugin.protocol.settings.find((setting) => setting.key === key) ?? []);
  // A rare setting is shown if the test depends on it.
  const shown = settings.filter(
    ({ key, value }) =>
      group.common.includes(key) ||
      (base.config[key] ?? value) !== value ||
      variants.some((variant) => !isCopy(variant) && variant.changes.settings?.[key] !== undefined),
  );
  const folded = settings.filter((setting) => !shown.includes(setting));
  const fields = (list: typeof settings) =>
    list.map((setting) => (
      <Fragment key={setting.key}>
        <SettingField
          plugin={plugin}
          setting={setting}
          value={values.get(setting.key)!}
          isWrong={setting.key === wrong}
        />
        {below?.(setting.key)}
      </Fragment>
    ));
  if (settings.length === 0 && always === undefined) return null;
  return (
    <section className={styles.group} aria-label={group.title}>
      {(shown.length > 0 || always !== undefined) && <h2>{group.title}</h2>}
      {group.presets !== undefined && <PresetField presets={group.presets} values={values} />}
      {fields(shown)}
      {always}
      {(folded.length > 0 || children !== undefined) && (
        <details>
          <summary data-heading={shown.length === 0 && always === undefined}>
            {shown.length > 0 || always !== undefined ? strings.more : group.title}
          </summary>
          {fields(folded)}
          {children}
        </details>
      )}
    </section>
  );
}

function Rules({ test: { plugin, setup } }: Pick<Props, 'test'>) {
  const strings = useStrings(loadPageStrings).form;
  const { rules } = useStrings(plugin.strings);
  if (plugin.rules.length === 0) return null;
  const toggle = (rule: string): void =>
    changeSetup({ off: plugin.rules.map(({ id }) => id).filter((id) => setup.off.includes(id) !== (id === rule)) });
  return (
    <details className={styles.group}>
      <summary data-heading>{strings.rules}</summary>
      {plugin.rules.map(({ id }) => (
        <SwitchField key={id} {...rules[id]!} on={!setup.off.includes(id)} toggle={() => toggle(id)} />
      ))}
    </details>
  );
}
