/** The dialog for adding a server to the cluster, or replacing one of its members. */
import { stepsToAdd, suggestServer } from '#app/play/faults/new-server.ts';
import { momentOf, refusalOf } from '#app/state.ts';
import { capitalise } from '#base/english.ts';
import { findNameProblem } from '#model/names.ts';
import type { NodeId } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { membersOfSites, sitesIn } from '#model/sites.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

export function ServerDialog({ replaced }: { readonly replaced: NodeId | null }) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).server;
  const { world } = useLabState(momentOf);
  const state = lab.store.getState();
  const { branch, cursor, language } = state;
  const [site, setSite] = useDraftField<string | null>(`site for ${replaced}`, null);
  const [typed, setTyped] = useDraftField<string | null>(`name for ${replaced}`, null);
  const suggested = suggestServer(branch, cursor, replaced, site ?? undefined);
  const name = typed?.trim() ?? suggested.name;
  const { steps, hasMajority } = stepsToAdd(branch, cursor, { ...suggested, name });
  const problem = findNameProblem(name);
  const refused = refusalOf(state, steps[0]![0]!);
  const error = problem === null ? refused && explainRefusal(refused, language) : sentenceIn(problem, language);
  const sites = sitesIn(world.network);
  const apply = (): void => {
    for (const [index, choices] of steps.entries()) void lab.chooseAll(choices, index > 0);
    lab.openDialog(null);
  };
  return (
    <DialogFrame
      title={replaced === null ? strings.addTitle : strings.replaceTitle(replaced)}
      text={replaced === null ? strings.addText : strings.replaceText(replaced)}
      submit={apply}
      submitLabel={replaced === null ? strings.add : strings.replace}
      invalid={error !== null}
    >
      <div className={styles.row}>
        <Field label={strings.name} hint={error === null ? undefined : capitalise(error)} wrong>
          <input
            className={controls.field}
            value={typed ?? suggested.name}
            autoCapitalize="off"
            autoComplete="off"
            spellCheck={false}
            onChange={(event) => setTyped(event.target.value)}
          />
        </Field>
        {sites !== null && (
          <Field label={strings.site}>
            <select
              className={controls.field}
              value={suggested.site!}
              onChange={(event) => setSite(event.target.value)}
            >
              {[...membersOfSites(sites).keys()].map((one) => (
                <option key={one} value={one}>
                  {one}
                </option>
              ))}
            </select>
          </Field>
        )}
      </div>
      {!hasMajority && (
        <p className={styles.wrong} role="status">
          {strings.noMajority}
        </p>
      )}
    </DialogFrame>
  );
}
