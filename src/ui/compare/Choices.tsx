/** The fields of *Compare with* for each kind of second run. */
import { useLayoutEffect, useMemo, useState } from 'react';
import type { Branch } from '#app/run/branch.ts';
import type { Setup } from '#app/compare/counterpart.ts';
import { forProtocol, startProblem } from '#app/compare/other-protocol.ts';
import { LETTERS } from '#app/compare/pair.ts';
import { comparisonWords } from '#app/compare/strings/strings.ts';
import { chosenSettings } from '#app/share/scenario.ts';
import type { Flaw } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { Plain, RuleId, Setting } from '#model/protocol.ts';
import { Field } from '#ui/dialogs/DialogFrame.tsx';
import dialogs from '#ui/dialogs/dialogs.module.css';
import { SettingField } from '#ui/dialogs/ScenarioFields.tsx';
import { withRuleToggled, withSetting } from '#ui/panels/rules/rerun.ts';
import { useExhibits } from '#ui/shell/plugins.ts';
import { shellWords } from '#ui/shell/strings/strings.ts';
import controls from '#ui/theme/controls.module.css';
import { useCatalogue, useLabState, useWords } from '#ui/use-lab.ts';
import { valueText } from '#ui/value-text.ts';
import { compareWords } from './strings/strings.ts';

/** null: the fields name no run that could be compared. */
export type Candidate = Setup | Branch | null;

interface ChoiceProps {
  /** The rule to begin with. */
  readonly rule: RuleId | undefined;
  readonly propose: (candidate: Candidate) => void;
}

export function RuleChoice({ rule, propose }: ChoiceProps) {
  const words = useWords(compareWords).dialog;
  const { rules } = useCatalogue();
  const { exhibit, scenario } = useLabState(({ branch }) => branch);
  const [id, setId] = useState(rule ?? scenario.off[0] ?? exhibit.rules[0]?.id);
  useLayoutEffect(
    () => propose(id === undefined ? null : { exhibit, scenario: { ...scenario, ...withRuleToggled(scenario, id) } }),
    [propose, exhibit, scenario, id],
  );
  if (id === undefined) return <Hint text={words.noRules} />;
  const options = exhibit.rules.map((one) => [one.id, rules[one.id]?.title ?? one.id] as const);
  return (
    <>
      <Select label={words.kinds.rule} value={id} options={options} change={setId} />
      <p>{words.switched(!scenario.off.includes(id))}</p>
      <Hint text={rules[id]?.text} />
    </>
  );
}

export function SettingChoice({ propose }: ChoiceProps) {
  const words = useWords(compareWords).dialog;
  const said = useCatalogue().settings;
  const settings = useLabState(({ exhibit }) => exhibit.protocol.settings);
  const [chosen, choose] = useState('');
  const setting = settings.find(({ key }) => key === chosen) ?? settings[0];
  useLayoutEffect(() => {
    if (setting === undefined) propose(null);
  }, [propose, setting]);
  if (setting === undefined) return <Hint text={words.noSettings} />;
  const options = settings.map(({ key }) => [key, said[key]?.title ?? key] as const);
  return (
    <>
      <Select label={words.kinds.setting} value={setting.key} options={options} change={choose} />
      <Hint text={said[setting.key]?.text} />
      <SettingValue key={setting.key} setting={setting} propose={propose} />
    </>
  );
}

function SettingValue({ setting, propose }: Pick<ChoiceProps, 'propose'> & { readonly setting: Setting }) {
  const words = useWords(compareWords).dialog;
  const { problems, title } = useWords(comparisonWords);
  const catalogue = useCatalogue();
  const language = useLabState((state) => state.language);
  const { exhibit, scenario } = useLabState(({ branch }) => branch);
  const current = scenario.config[setting.key] ?? setting.value;
  const [value, setValue] = useState(() => anotherValue(setting, current));
  const outcome = useMemo((): Setup | string => {
    if (value === current || Number.isNaN(value)) return words.sameValue;
    const flaws: Flaw[] = [];
    chosenSettings(flaws, [setting], { [setting.key]: value });
    if (flaws[0] !== undefined) return explain(flaws[0], language);
    const setup = { exhibit, scenario: { ...scenario, config: withSetting(scenario.config, setting, value) } };
    const why = startProblem(setup);
    return why === null ? setup : problems.cannotStart(why);
  }, [exhibit, scenario, setting, value, current, language, words, problems]);
  useLayoutEffect(() => propose(typeof outcome === 'string' ? null : outcome), [propose, outcome]);
  const inWords = (text: string) => valueText(catalogue, text);
  const unit = setting.kind === 'number' ? inWords(setting.unit) : '';
  return (
    <>
      <p>{title.setting(words.valueIn(LETTERS[0]), typeof current === 'string' ? inWords(current) : current, unit)}</p>
      <SettingField
        setting={setting}
        title={setting.kind === 'switch' ? words.onIn(LETTERS[1]) : words.valueIn(LETTERS[1])}
        text={undefined}
        inWords={inWords}
        value={value}
        change={setValue}
      />
      {typeof outcome === 'string' && <Wrong text={outcome} />}
    </>
  );
}

function anotherValue(setting: Setting, value: Plain): Plain {
  switch (setting.kind) {
    case 'switch':
      return value !== true;
    case 'choice':
      return setting.options.find((option) => option !== value) ?? value;
    case 'number':
      if (value !== setting.value) return setting.value;
      return value === setting.max ? setting.min : Math.min(setting.max, value < 10 ? value + 1 : 2 * value);
    case 'text':
      return setting.value;
  }
}

export function ProtocolChoice({ propose }: ChoiceProps) {
  const words = useWords(compareWords).dialog;
  const { problems } = useWords(comparisonWords);
  const { fetching } = useWords(shellWords);
  const { branch, language } = useLabState(({ branch, language }) => ({ branch, language }));
  const others = useExhibits().known.filter(({ name }) => name !== branch.scenario.protocol);
  const [chosen, choose] = useState('');
  // At first one whose clients use the same commands.
  const alike = others.find(({ exhibit }) => exhibit?.commands.examples[0] === branch.exhibit.commands.examples[0]);
  const loading = others.some(({ exhibit, failed }) => exhibit === null && !failed);
  const other = others.find(({ name }) => name === chosen) ?? alike ?? others[0];
  const exhibit = loading ? null : (other?.exhibit ?? null);
  const setup = useTranslated(branch, exhibit);
  const why = setup === null ? null : startProblem(setup);
  useLayoutEffect(() => propose(why === null ? setup : null), [propose, setup, why]);
  if (loading) return <Hint text={fetching('')} />;
  const options = others.map((one) => [one.name, one.exhibit?.words[language].name ?? one.name] as const);
  return (
    <>
      <Select label={words.kinds.protocol} value={other?.name ?? ''} options={options} change={choose} />
      <Hint text={words.sameScript} />
      {Object.keys(branch.scenario.disks).length > 0 && <p>{problems.noDisks}</p>}
      {setup !== null && setup.leftOut.length > 0 && <p>{problems.leftOut(LETTERS[1], setup.leftOut)}</p>}
      {setup === null && <Wrong text={words.notLoaded} />}
      {why !== null && <Wrong text={problems.cannotStart(why)} />}
    </>
  );
}

function useTranslated(branch: Branch, exhibit: Setup['exhibit'] | null) {
  return useMemo(() => (exhibit === null ? null : forProtocol(branch, exhibit)), [branch, exhibit]);
}

export function BranchChoice({ propose }: ChoiceProps) {
  const words = useWords(compareWords).dialog;
  const { branch: named, firstBranch } = useWords(shellWords);
  const others = useLabState(({ branches, branchId }) => branches.filter(({ id }) => id !== branchId));
  const [chosen, choose] = useState('');
  const other = others.find(({ id }) => String(id) === chosen) ?? others.at(-1) ?? null;
  useLayoutEffect(() => propose(other), [propose, other]);
  if (other === null) return <Hint text={words.noBranches} />;
  const options = others.map(({ id, name }) => [String(id), named(id, name === '' ? firstBranch : name)] as const);
  return <Select label={words.kinds.branch} value={String(other.id)} options={options} change={choose} />;
}

interface SelectProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly change: (value: string) => void;
}

function Select({ label, value, options, change }: SelectProps) {
  return (
    <Field label={label}>
      <select className={controls.field} value={value} onChange={(event) => change(event.target.value)}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}

function Hint({ text }: { readonly text: string | undefined }) {
  return <p className={dialogs.hint}>{text}</p>;
}

function Wrong({ text }: { readonly text: string }) {
  return (
    <p className={dialogs.wrong} role="alert">
      {text}
    </p>
  );
}
