/** The settings of a load test. Every change is measured as soon as it is entered. */
import { Fragment, memo, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { appStrings } from '#app/strings/en.ts';
import { changeSetup, loadPage, runTest } from '#app/tool-pages/load/load-store.ts';
import { formValues, isCopy, isUnchangedExperiment, titleOf, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { withoutFullStop } from '#base/prose.ts';
import type { SettingGroup } from '#model/load/load-form.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { runTitle } from '#ui/pages/load/results/Variants.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { openExperiment } from '#ui/pages/load/use-load-test.ts';
import page from '#ui/shared/page/page.module.css';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Faults } from './Faults.tsx';
import { PresetField, SettingField, SwitchField, TextField } from './fields.tsx';
import styles from './form.module.css';

/** A remark that appears below the first of its settings that is in view. */
export interface SettingNote {
  readonly settings: readonly string[];
  readonly node: ReactNode;
}

interface Props {
  readonly notes?: readonly SettingNote[] | undefined;
}

/** Returns the notes below a setting. Without a key, it returns those whose settings are not in view. */
type NotesBelow = (key?: string) => ReactNode;

function placeNotes(notes: readonly SettingNote[], visible: readonly string[]): NotesBelow {
  return (key) =>
    notes.filter(({ settings }) => settings.find((one) => visible.includes(one)) === key).map(({ node }) => node);
}

function useForm() {
  const test = useStore(loadPage, (state) => state.test!);
  const wrong = useStore(loadPage, ({ problem }) => problem?.field ?? null);
  const form = test.plugin.loadForm?.[useLabState((state) => state.language)];
  return { test, wrong, form, values: formValues(test) };
}

export const MainSettings = memo(function MainSettings({ notes = [] }: Props) {
  const { test, wrong, form, values } = useForm();
  const keys = (form?.main(test.setup.settings) ?? []).filter((key) => values.has(key));
  const below = placeNotes(notes, keys);
  return (
    <>
      <Problem />
      <OtherRun />
      <div className={tool.fields}>
        <Fields {...{ keys, test, values, wrong, below }} />
      </div>
      {test.setup.plan.trim() !== '' && <Faults test={test} isWrong={false} isEditable={false} />}
      {below()}
    </>
  );
});

export const FaultSettings = memo(function FaultSettings() {
  const { test, wrong } = useForm();
  return (
    <>
      <Problem />
      <OtherRun />
      <Faults test={test} isWrong={wrong === 'plan'} isEditable />
    </>
  );
});

export const AllSettings = memo(function AllSettings({ notes = [] }: Props) {
  const strings = useStrings(loadPageStrings);
  const { test, wrong, form, values } = useForm();
  const { plugin } = test;
  const grouped = form?.groups.flatMap(({ common, rare }) => [...common, ...rare]) ?? [];
  const others = plugin.protocol.settings.map(({ key }) => key).filter((key) => !grouped.includes(key));
  const [first, ...rest] = [...(form?.groups ?? []), { title: strings.form.other, common: [], rare: others }];
  const visible = form?.groups
    .flatMap(({ common }) => common)
    .filter((key) => form.applies?.(key, test.setup.settings) ?? true);
  const shared = { test, values, wrong, below: placeNotes(notes, visible ?? []) };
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
    <div className={styles.form}>
      <Problem />
      <OtherRun />
      {shared.below()}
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
      {rest.map((group) => (
        <Group key={group.title} group={group} {...shared} />
      ))}
      <Faults test={test} isWrong={wrong === 'plan'} isEditable />
      <Rules test={test} />
    </div>
  );
});

function Problem() {
  const { test, problem } = useStore(loadPage);
  const { badValue } = useStrings(loadPageStrings).form;
  const language = useLabState((state) => state.language);
  if (test === null || problem === null) return null;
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

/** The form always describes the main run, and says so while a variant is on screen. */
function OtherRun() {
  const strings = useStrings(loadPageStrings).form;
  const language = useLabState((state) => state.language);
  const { measured, selected } = useStore(loadPage);
  if (measured === null || selected === null) return null;
  return (
    <p className={tool.note} data-part="other-run">
      {strings.otherRun(runTitle(measured.test, null, language))}{' '}
      <button type="button" className={tool.link} onClick={() => loadPage.setState({ selected: null })}>
        {strings.showMain}
      </button>
    </p>
  );
}

/** `title` replaces the name of the test. The children come before the experiments. */
export function ExperimentMenu({
  title,
  children,
}: {
  readonly title?: string | undefined;
  readonly children?: ReactNode;
}) {
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const lab = useLab();
  const test = useStore(loadPage, (state) => state.test!);
  const { plugin, experiment } = test;
  const isChanged = useMemo(() => test.experiment !== null && !isUnchangedExperiment(test), [test]);
  return (
    <TitleMenu
      title={title ?? (experiment === null ? strings.custom : titleOf(plugin, experiment, language))}
      remark={isChanged && strings.changed}
    >
      {children}
      <Choices
        label={strings.experiments}
        options={plugin.measurable!.experiments.map(({ id }) => [id, titleOf(plugin, id, language)])}
        value={isChanged ? '' : (experiment ?? '')}
        onChange={(id) => openExperiment(lab, plugin, id)}
      />
    </TitleMenu>
  );
}

interface FieldsProps {
  readonly test: LoadTest;
  readonly values: ReadonlyMap<string, Plain>;
  readonly wrong: string | null;
  readonly below: NotesBelow;
}

/** The form shows a product's default itself, so it does not offer the option that stands for it. */
function findSetting({ protocol }: LoadTest['plugin'], key: string, value: Plain): Setting {
  const setting = protocol.settings.find((one) => one.key === key)!;
  if (setting.kind !== 'choice' || value === 'default') return setting;
  return { ...setting, options: setting.options.filter((option) => option !== 'default') };
}

function Fields({ keys, test: { plugin }, values, wrong, below }: FieldsProps & { readonly keys: readonly string[] }) {
  return keys.map((key) => (
    <Fragment key={key}>
      <SettingField
        plugin={plugin}
        setting={findSetting(plugin, key, values.get(key)!)}
        value={values.get(key)!}
        isWrong={key === wrong}
      />
      {below(key)}
    </Fragment>
  ));
}

interface GroupProps extends FieldsProps {
  readonly group: SettingGroup;
  /** Further fields. The children are folded away with the rare settings. */
  readonly always?: ReactNode;
  readonly children?: ReactNode;
}

function Group({ group, test, values, wrong, below, always, children }: GroupProps) {
  const strings = useStrings(loadPageStrings).form;
  // A phone takes one more tap to get here, so nothing is folded there.
  const isPhone = usePhone();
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
  const fields = (list: typeof settings) => (
    <Fields keys={list.map(({ key }) => key)} {...{ test, values, wrong, below }} />
  );
  if (settings.length === 0 && always === undefined) return null;
  return (
    <section className={styles.group} aria-label={group.title}>
      {(shown.length > 0 || always !== undefined) && <h3>{group.title}</h3>}
      {group.presets !== undefined && <PresetField presets={group.presets} values={values} />}
      {fields(shown)}
      {always}
      {(folded.length > 0 || children !== undefined) && (
        <details open={isPhone}>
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

function Rules({ test: { plugin, setup } }: Pick<FieldsProps, 'test'>) {
  const strings = useStrings(loadPageStrings).form;
  const { rules } = useStrings(plugin.strings);
  const isPhone = usePhone();
  if (plugin.rules.length === 0) return null;
  const toggle = (rule: string): void =>
    changeSetup({ off: plugin.rules.map(({ id }) => id).filter((id) => setup.off.includes(id) !== (id === rule)) });
  return (
    <details className={styles.group} open={isPhone}>
      <summary data-heading>{strings.rules}</summary>
      {plugin.rules.map(({ id }) => (
        <SwitchField key={id} {...rules[id]!} on={!setup.off.includes(id)} toggle={() => toggle(id)} />
      ))}
    </details>
  );
}
