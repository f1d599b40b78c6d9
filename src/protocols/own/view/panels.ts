/** The panels of a user's protocol: a table of its variables, and its logs if the state has a field named `log`. */
import type { LogCell, LogRow, Panel } from '#model/panels/panels.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { NodeView } from '#model/view.ts';
import type { Description } from '#protocols/own/description.ts';
import { isFields, type Fields } from '#protocols/own/node/state.ts';
import type { OwnStrings } from '#protocols/own/strings/en.ts';
import { isKeyValue, keyValueLabel } from '#protocols/shared/client/node/key-value.ts';
import { epochIn } from './messages.ts';
import { commandsIn, commandText, readableText, textOf, truncate } from './text.ts';

const MAX_CELL_CHARS = 8;
const MAX_VALUE_CHARS = 300;

export interface ShownServer {
  readonly node: NodeId;
  readonly isDown: boolean;
  readonly isController: boolean;
  readonly view: NodeView;
  /** Its state, or its disk while it is down. */
  readonly fields: Fields;
}

export function panelsOf(
  { firstIndex, hasDummyEntry }: Description,
  servers: readonly ShownServer[],
  strings: OwnStrings,
  empty: string,
): readonly Panel[] {
  const names = [...new Set(servers.flatMap(({ fields }) => Object.keys(fields)))];
  const cell = (fields: Fields, name: string) =>
    Object.hasOwn(fields, name) ? truncate(readableText(fields[name]), MAX_VALUE_CHARS) : '';
  const table: Panel = {
    type: 'table',
    id: 'state',
    title: strings.panels.variables,
    tab: strings.panels.variables,
    empty,
    columns: ['', ...servers.map(({ node }) => node)],
    rows: names.map((name) => ({ node: null, cells: [name, ...servers.map(({ fields }) => cell(fields, name))] })),
  };
  if (!servers.some(({ fields }) => Array.isArray(fields['log']))) return [table];
  // A log that starts with a dummy entry has entry i at `log[i]`.
  const skipped = hasDummyEntry && firstIndex !== 1 ? 1 : 0;
  const numbering = firstIndex === 0 && skipped === 0 && { firstIndex };
  const rows = servers
    .filter(({ isController }) => !isController)
    .map(({ node, isDown, view, fields }): LogRow => ({
      node,
      tone: isDown ? 'down' : view.tone,
      epoch: view.epoch,
      snapshot: null,
      cells: logCells(fields, skipped),
      incoming: [],
      marks: [],
    }));
  return [
    {
      type: 'logs',
      id: 'logs',
      title: strings.panels.logs,
      rows,
      quorum: null,
      comparison: null,
      lines: [],
      ...numbering,
    },
    table,
  ];
}

function labelOf(entry: Plain, command: Plain | undefined): string {
  if (command !== undefined)
    return isKeyValue(command) ? keyValueLabel(command) : truncate(commandText(command), MAX_CELL_CHARS);
  const content = isFields(entry) ? (entry['command'] ?? entry['value'] ?? null) : entry;
  return content === null ? '∅' : truncate(textOf(content), MAX_CELL_CHARS);
}

/** Entries are coloured by their term or epoch, filled up to `commitIndex`, and followed by their `mark`. */
function logCells({ log, commitIndex }: Fields, skipped: number): readonly LogCell[] {
  return (Array.isArray(log) ? (log as readonly Plain[]) : []).slice(skipped).map((entry, i) => {
    const [command] = commandsIn(entry);
    const fields = isFields(entry) ? entry : {};
    const [epoch, mark] = [epochIn(fields), fields['mark']];
    const content = labelOf(entry, command);
    return {
      index: i + 1,
      epoch: epoch ?? 0,
      ...(epoch === null && { corner: '' }),
      content: entry === null ? null : content,
      label: content + (typeof mark === 'string' ? ` ${truncate(mark, MAX_CELL_CHARS)}`.trimEnd() : ''),
      text: truncate(textOf(entry), MAX_VALUE_CHARS),
      state: typeof commitIndex === 'number' && i < commitIndex ? 'committed' : 'local',
    };
  });
}
