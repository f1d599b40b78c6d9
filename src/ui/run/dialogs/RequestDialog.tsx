/** The dialog for sending a command from any client to any server. */
import { useState } from 'react';
import { guessCommand, isCommand, typedCommand } from '#app/play/faults/typed-command.ts';
import { defaultRequest, offeredExamples } from '#app/play/requests/defaults.ts';
import { findOtherLeaders } from '#app/play/requests/other-leaders.ts';
import { isSentAsTyped, routeTyped, sendTyped, type TypedRequest } from '#app/play/requests/send.ts';
import { clientsOf, isAttached } from '#app/run/branch.ts';
import type { Dialog } from '#app/state.ts';
import { toHalfWidth } from '#base/half-width.ts';
import type { Language } from '#model/language.ts';
import { requireValue } from '#model/plan-words.ts';
import type { NodeId } from '#model/protocol.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import type { CommandLanguage } from '#model/spec.ts';
import { attachedStrings } from '#ui/run/attach/strings/en.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { useGroups, useServers } from '#ui/run/stage/use-servers.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';
import { dialogStrings } from './strings/en.ts';

export function RequestDialog(dialog: Extract<Dialog, { readonly type: 'request' }>) {
  const lab = useLab();
  const strings = useRequestStrings();
  const { senders } = useStrings(faultStrings);
  const { branch, cursor, language } = useLabState(({ branch, cursor, language }) => ({ branch, cursor, language }));
  const [{ commands }, clients] = [branch.plugin, clientsOf(branch, cursor)];
  const [fields, setFields] = useState(() => defaultRequest(lab, dialog));
  const [typed, setTyped] = useDraftField('command', fields.command);
  const command = typedCommand(commands, typed);
  const { client, kind } = routeTyped(lab, { ...fields, command }).sender;
  const reading = command === typed.trim() ? undefined : strings.sentAs(command);
  const wrong = commandError(command, commands, language);
  const isValid = command !== '' && wrong === null;
  const isRouted =
    branch.plugin.actions?.route !== undefined && !isSentAsTyped(lab, { ...fields, command: typed, to: null });
  const send = (): void => {
    void sendTyped(lab, { ...fields, command });
    lab.openDialog(null);
  };
  return (
    <DialogFrame title={strings.title} text={strings.text} submit={send} submitLabel={strings.send} invalid={!isValid}>
      <Field label={strings.command} hint={wrong ?? reading} wrong={wrong !== null}>
        <input
          className={controls.field}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          onFocus={(event) => event.target.select()}
          autoFocus
          autoComplete="off"
          spellCheck={false}
          autoCapitalize="off"
          aria-invalid={wrong !== null}
        />
      </Field>
      <Examples onChoose={setTyped} />
      <div className={styles.row}>
        <Field label={strings.client}>
          <Select
            value={client}
            options={[...new Set([...clients, client])].map((id) => [
              id,
              id === client && kind !== 'idle' ? senders[kind](id) : id,
            ])}
            onChange={(id) => setFields({ ...fields, client: id, anyClient: false })}
          />
        </Field>
        <Field label={strings.server}>
          <select
            className={controls.field}
            value={fields.to ?? ''}
            onChange={(event) => setFields({ ...fields, to: event.target.value || null })}
          >
            <option value="">{isRouted ? strings.workingServer : strings.anyServer}</option>
            <Servers />
          </select>
        </Field>
      </div>
      {isValid && <OtherLeaders request={{ ...fields, command }} onChoose={(to) => setFields({ ...fields, to })} />}
    </DialogFrame>
  );
}

function OtherLeaders({
  request,
  onChoose,
}: {
  readonly request: TypedRequest;
  readonly onChoose: (server: NodeId) => void;
}) {
  const strings = useStrings(dialogStrings).request;
  const found = findOtherLeaders(useLab(), request);
  if (found === null) return null;
  return (
    <div className={styles.chips} role="status">
      <span>{strings.otherLeaders(found.destination, found.others)}</span>
      {found.others.map((server) => (
        <button key={server} type="button" className={controls.button} onClick={() => onChoose(server)}>
          {strings.chooseInstead(server)}
        </button>
      ))}
    </div>
  );
}

function Examples({ onChoose }: { readonly onChoose: (example: string) => void }) {
  const strings = useStrings(dialogStrings).request;
  const { commands, actions } = useLabState(({ plugin }) => plugin);
  const examples = offeredExamples(useLab().store.getState());
  const meanings: { readonly [example: string]: string } = strings.meanings;
  const isExplained = actions !== undefined && commands.examples.every((example) => example in meanings);
  return (
    <div className={isExplained ? styles.examples : styles.chips} role="group" aria-label={strings.examples}>
      {examples.map(({ example, command }) => (
        <button
          key={example}
          type="button"
          className={isExplained ? undefined : controls.button}
          onClick={() => onChoose(command)}
        >
          <code className={styles.chip}>{command}</code> {isExplained && <span>{meanings[example]}</span>}
        </button>
      ))}
    </div>
  );
}

function useRequestStrings() {
  const [usual, attached] = [useStrings(dialogStrings).request, useStrings(attachedStrings).request];
  return useLabState(isAttached) ? { ...usual, ...attached } : usual;
}

/** Lists the servers with their roles, grouped by side if the cluster is partitioned. */
function Servers() {
  const strings = useStrings(dialogStrings).request;
  const servers = useServers().filter(({ store }) => !store);
  const groups = useGroups();
  const options = (ids: readonly NodeId[]) =>
    servers
      .filter(({ id }) => ids.includes(id))
      .map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ));
  if (groups.length === 1) return options(groups[0]!);
  return groups
    .filter((group) => options(group).length > 0)
    .map((group) => (
      <optgroup key={group.join()} label={strings.side(options(group).length, servers.length)}>
        {options(group)}
      </optgroup>
    ));
}

/** Full-width characters may be part of a value, so they are pointed out instead of replaced. */
function commandError(command: string, commands: CommandLanguage, language: Language): string | null {
  const strings = dialogStrings[language].request;
  const error = command === '' ? null : inputError(() => commands.parse(command), language);
  if (error === null) return null;
  const noValue = inputError(() => requireValue(`write ${command.replace(/^(?:write|set)\s+/i, '')}`), language);
  if (noValue !== null) return noValue;
  const plain = toHalfWidth(command);
  if (isCommand(commands, typedCommand(commands, plain))) return strings.halfWidth(plain);
  const guess = guessCommand(commands, command);
  return guess === null ? error : strings[guess.problem](guess.text, command);
}

/** Returns the parser's error message, or null if the input is valid. */
function inputError(parse: () => unknown, language: Language): string | null {
  try {
    parse();
    return null;
  } catch (error) {
    return sentenceIn(errorSentence(error), language);
  }
}
