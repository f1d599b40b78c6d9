/** The dialog for sending a command from any client to any server. */
import { useState } from 'react';
import { routeCommand } from '#app/play/faults/server-actions.ts';
import { typedCommand } from '#app/play/faults/typed-command.ts';
import { clientsOf, isAttached } from '#app/run/branch.ts';
import { momentOf, type Dialog } from '#app/state.ts';
import { toHalfWidth } from '#base/half-width.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import { attachedStrings } from '#ui/run/attach/strings/en.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { lookOfNode } from '#ui/run/looks.ts';
import { useGroups, useServers } from '#ui/run/stage/use-servers.ts';
import { useLab, useLabState, useView, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { dialogStrings } from './strings/en.ts';

export function RequestDialog({ client: first, to: preset, anyClient }: Extract<Dialog, { readonly type: 'request' }>) {
  const lab = useLab();
  const strings = useRequestStrings();
  const view = useView();
  const { nodes } = useLabState(momentOf).world;
  const { senders } = useStrings(faultStrings);
  const { branch, cursor, language } = useLabState(({ branch, cursor, language }) => ({ branch, cursor, language }));
  const [{ commands }, clients] = [branch.plugin, clientsOf(branch, cursor)];
  const begun = branch.histories[cursor]!.operations.length;
  const queued = clients.flatMap((id) => lookOfNode(view, nodes[id]!, id).queue ?? []);
  const [chosen, setClient] = useState(anyClient ? null : first);
  const [to, setTo] = useState(preset ?? '');
  const [typed, setTyped] = useState(() => commands.usual ?? suggestion(commands.examples, begun + queued.length));
  const command = typedCommand(commands, typed);
  // A workload belongs to its client, so it is never given to another one.
  const isRouted = chosen === null && to !== '' && !/^(?:workload|traffic)/.test(command);
  const routed = isRouted ? routeCommand(branch, cursor, to, command) : null;
  const { client, kind } = routed?.sender ?? { client: chosen ?? first, kind: 'idle' as const };
  const reading = command === typed.trim() ? undefined : strings.sentAs(command);
  const wrong = commandError(command, (text) => commands.parse(text), language);
  const send = (): void => {
    if (routed !== null) void lab.chooseAll(routed.choices);
    else void lab.choose({ type: 'request', node: client, command, ...(to === '' ? {} : { to }) });
    lab.openDialog(null);
  };
  return (
    <DialogFrame
      title={strings.title}
      text={strings.text}
      submit={send}
      submitLabel={strings.send}
      invalid={command === '' || wrong !== null}
    >
      <Field label={strings.command} hint={wrong ?? reading} wrong={wrong !== null}>
        <input
          className={controls.field}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          onFocus={(event) => event.target.select()}
          autoFocus
          autoComplete="off"
          spellCheck={false}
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
            onChange={setClient}
          />
        </Field>
        <Field label={strings.server}>
          <select className={controls.field} value={to} onChange={(event) => setTo(event.target.value)}>
            <option value="">{strings.anyServer}</option>
            <Servers />
          </select>
        </Field>
      </div>
    </DialogFrame>
  );
}

function Examples({ onChoose }: { readonly onChoose: (example: string) => void }) {
  const strings = useStrings(dialogStrings).request;
  const { commands, actions } = useLabState(({ plugin }) => plugin);
  const meanings: { readonly [example: string]: string } = strings.meanings;
  const isExplained = actions !== undefined && commands.examples.every((example) => example in meanings);
  return (
    <div className={isExplained ? styles.examples : styles.chips} role="group" aria-label={strings.examples}>
      {commands.examples.map((example) => (
        <button
          key={example}
          type="button"
          className={isExplained ? undefined : controls.button}
          onClick={() => onChoose(example)}
        >
          <code className={styles.chip}>{example}</code> {isExplained && <span>{meanings[example]}</span>}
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

/** Suggests a command that is ready to send: the first example with a new number. */
function suggestion(examples: readonly string[], asked: number): string {
  const first = examples[0] ?? '';
  return /\d$/.test(first) ? first.replace(/\d+$/, String(asked + 1)) : (examples[asked % examples.length] ?? '');
}

/** Full-width characters may be part of a value, so they are pointed out instead of replaced. */
function commandError(command: string, parse: (text: string) => unknown, language: Language): string | null {
  const error = command === '' ? null : inputError(() => parse(command), language);
  const plain = toHalfWidth(command);
  const isOnlyWidth = error !== null && inputError(() => parse(plain), language) === null;
  return isOnlyWidth ? dialogStrings[language].request.halfWidth(plain) : error;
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
