/** The State tab describes nodes in words. Their whole state is shown only if the user asks for it. */
import { Fragment, type ReactNode } from 'react';
import { create } from 'zustand';
import { isBuiltIn } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { valueInPageNotation } from '#app/plugins/page-notation.ts';
import { serversOf } from '#model/servers.ts';
import { useNow } from '#ui/run/now.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { useNarratedStageView } from '#ui/run/stage-view.ts';
import { useLabState, useProtocolStrings, useStrings, useView } from '#ui/shared/use-lab.ts';
import type { FieldWithChange } from './changed.ts';
import { Fields } from './Parts.tsx';
import styles from './Selected.module.css';

/** The choice applies to every node and subject until the page is closed. */
const useShowsRawState = create(() => false);

/** The fields of a user's own protocol or program are always shown, because the user wrote them. */
export function RawState({ children }: { readonly children: ReactNode }) {
  const { rawState } = useStrings(panelStrings);
  const isOpen = useShowsRawState();
  if (useLabState(({ plugin }) => !isBuiltIn(plugin))) return children;
  return (
    <details
      className={styles.raw}
      open={isOpen}
      onToggle={(event) => useShowsRawState.setState(event.currentTarget.open, true)}
    >
      <summary>{rawState}</summary>
      {isOpen && children}
    </details>
  );
}

/** Whether a field can be read as it is: it has a value, which is neither a structure nor a long list. */
const isReadable = (value: string): boolean => !/^(none|–|null)?$|[{[@]|.{41}/.test(value);

/** The readable fields of a node. They are chosen by their English text, so that every language shows the same ones. */
export function ReadableFields({
  node,
  fields,
}: {
  readonly node: NodeId;
  readonly fields: readonly FieldWithChange[];
}) {
  const {
    world,
    branch: { plugin },
  } = useNow();
  if (useShowsRawState() || !isBuiltIn(plugin)) return null;
  const english = viewOf(plugin, FIXED_LANGUAGE).node(world.nodes[node]!, node).fields;
  const shown = fields
    .filter((_, index) => isReadable(english[index]!.value))
    .map((field) => ({ ...field, was: field.was === null ? null : '' }));
  return <Fields fields={shown} />;
}

/** The ids of the tables that list the contents of each server's store. */
const STORE_TABLES: ReadonlySet<string> = new Set(['stores', 'machines']);

/** For example "leader · term 2". It includes the node's values unless one of `tables` has them. */
export function NodeInWords({ node, tables }: { readonly node: NodeId; readonly tables: readonly Panel[] }) {
  const strings = useStrings(panelStrings);
  const protocolStrings = useProtocolStrings();
  const { world, branch, checkState } = useNow();
  const record = world.nodes[node]!;
  const { role, epoch, badges = [], holds } = useView().node(record, node);
  const stage = useNarratedStageView();
  const summary = serversOf(branch).includes(node) ? stage.server(record, node, checkState.observed) : null;
  const isInTable = tables.some(
    (table) => table.type === 'table' && STORE_TABLES.has(table.id) && table.rows.some((row) => row.node === node),
  );
  const values = summary?.values
    .filter(({ state }) => !isInTable || state === 'plain' || state === 'wrong')
    .map(({ text, state }) =>
      state === 'pending' ? (
        <span key={text} className={styles.pending} title={strings.pendingValue}>
          {text}
        </span>
      ) : (
        text
      ),
    );
  const parts = [
    record.status === 'up' ? summary?.role || role : strings.status[record.status],
    summary?.detail ?? (epoch !== null && strings.epochOf(protocolStrings.epoch, protocolStrings.epochText(epoch))),
    ...(values ?? badges.map(valueInPageNotation)),
    summary?.note ?? holds?.text,
  ].filter(Boolean);
  return (
    <span className={styles.words}>
      {parts.map((part, index) => (
        <Fragment key={index}>
          <span>
            {part}
            {index < parts.length - 1 && ' ·'}
          </span>{' '}
        </Fragment>
      ))}
    </span>
  );
}
