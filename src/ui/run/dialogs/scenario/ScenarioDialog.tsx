/**
 * The dialog for a custom scenario: protocol, cluster size, seed, plan, settings and rules. Input is validated as it is
 * typed, in the same way as files and command-line arguments. Choosing another protocol loads the defaults of its first
 * scenario.
 */
import { openPaused } from '#app/play/scenarios/open-scenario.ts';
import { derivedNodes } from '#app/play/start/founders.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { ScenarioFile } from '#app/share/shared.ts';
import { explain } from '#app/share/strings/strings.ts';
import { openRemarksOfPlan } from '#app/site/address/remarks-link.ts';
import { withLabel } from '#base/prose.ts';
import { LIMITS } from '#model/world.ts';
import { shortName } from '#model/own-name.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import type { LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { PlanField } from './PlanField.tsx';
import { RuleFields, SettingFields } from './ScenarioFields.tsx';
import { useTypedScenario, type Shared } from './use-typed-scenario.ts';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { completeStart } from '#app/share/complete-start.ts';
import { discardDraft } from '#ui/shared/dialog/drafts.ts';

interface ScenarioDialogProps {
  /** A plan that was loaded from a file. */
  readonly plan: string | undefined;
  /** The rest of that file, if it is a scenario file. */
  readonly file: ScenarioFile | undefined;
}

/** The current run stays on screen until the new one starts. */
export function ScenarioDialog({ plan: given, file: opened }: ScenarioDialogProps) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).scenario;
  const language = useLabState((state) => state.language);
  const { file, known, retry, protocol, sites, typed, choose, edit, editOwn } = useTypedScenario(given, opened);
  const loadError = typed?.loadErrors[0];
  const wrong =
    loadError === undefined ? undefined : withLabel(strings.invalid, explain(loadError, language, typed!.plugin));
  const start = (editedRow: number | null): void => {
    if (typed === null || loadError !== undefined) return;
    discardDraft(lab);
    lab.openDialog(null);
    void completeStart(typed.plugin, typed.scenario)
      .then((scenario) => openPaused(lab, typed.plugin, scenario))
      .then(() => openRemarksOfPlan(lab, plugins(), typed.remarks, file))
      .then(() => controllerOf(lab).editStart(editedRow));
  };
  return (
    <DialogFrame
      title={strings.title}
      text={strings.text}
      submit={() => start(null)}
      submitLabel={strings.start}
      invalid={typed === null || loadError !== undefined}
    >
      <div className={styles.row}>
        <ProtocolField protocol={protocol} known={known} choose={choose} />
        {typed !== null && (
          <SizeFields draft={typed.draft} derived={derivedNodes(typed.plugin, typed.scenario.config)} edit={edit} />
        )}
      </div>
      <SitesField {...sites} />
      {typed === null ? (
        <Coming failed={known.find(({ name }) => name === protocol)?.failed ?? false} retry={retry} />
      ) : (
        <>
          <PlanField
            plugin={typed.plugin}
            scenario={typed.scenario}
            plan={typed.draft.plan}
            edit={edit}
            selectedLine={given !== undefined && loadError?.kind === 'bad-plan' ? loadError.line : undefined}
            wrong={loadError?.kind === 'bad-plan' ? wrong : undefined}
          />
          {typed.plugin.startModel !== undefined && (
            <button
              type="button"
              className={controls.button}
              disabled={loadError !== undefined}
              onClick={() => start(0)}
            >
              {strings.editStart}
            </button>
          )}
          <SettingFields plugin={typed.plugin} config={typed.draft.config} change={(config) => editOwn({ config })} />
          <RuleFields plugin={typed.plugin} off={typed.draft.off} change={(off) => editOwn({ off })} />
        </>
      )}
      {loadError !== undefined && loadError.kind !== 'bad-plan' && (
        <p className={styles.wrong} role="alert">
          {wrong}
        </p>
      )}
    </DialogFrame>
  );
}

function ProtocolField({
  protocol,
  known,
  choose,
}: {
  readonly protocol: string;
  readonly known: readonly LoadedPlugin[];
  readonly choose: (protocol: string) => void;
}) {
  const strings = useStrings(dialogStrings).scenario;
  const language = useLabState((state) => state.language);
  const subjects = useSubjects();
  return (
    <Field label={strings.protocol}>
      <select
        className={controls.field}
        value={shortName(protocol)}
        onChange={({ target }) => choose(known[target.selectedIndex]!.name)}
      >
        {known.map(({ name, plugin }) => (
          <option key={name} value={shortName(name)}>
            {subjects.find((subject) => subject.name === name)?.strings[language].title ??
              plugin?.strings[language].name ??
              name}
          </option>
        ))}
      </select>
    </Field>
  );
}

interface SizeProps {
  readonly draft: Shared;
  readonly derived: readonly string[];
  readonly edit: (change: Partial<Shared>) => void;
}

function SizeFields({ draft, derived, edit }: SizeProps) {
  const strings = useStrings(dialogStrings).scenario;
  const sizes = [
    { key: 'servers', min: 1, max: LIMITS.servers },
    { key: 'clients', min: 0, max: LIMITS.clients },
    { key: 'seed', min: -0x8000_0000, max: 0xffff_ffff },
  ] as const;
  return sizes
    .filter(({ key }) => !derived.includes(key))
    .map(({ key, min, max }) => (
      <Field key={key} label={strings[key]}>
        <NumberInput value={draft[key]} onChange={(value) => edit({ [key]: value })} min={min} max={max} />
      </Field>
    ));
}

function SitesField({ names, areKept, keep }: ReturnType<typeof useTypedScenario>['sites']) {
  const strings = useStrings(dialogStrings).scenario;
  if (names.length === 0) return null;
  return (
    <label className={styles.check}>
      <input type="checkbox" checked={areKept} onChange={({ target }) => keep(target.checked)} />
      {strings.keepSites(names)}
    </label>
  );
}

function Coming({ failed, retry }: { readonly failed: boolean; readonly retry: () => void }) {
  const strings = useStrings(dialogStrings).scenario;
  if (!failed) return <p role="status">{strings.coming}</p>;
  return (
    <p role="alert">
      {strings.failed}{' '}
      <button type="button" className={controls.button} onClick={retry}>
        {strings.again}
      </button>
    </p>
  );
}
