/** Lists each client with its pending and completed operations, and a button to send another request. */
import { Check, ChevronDown, ChevronUp, CircleHelp, Clock3, TriangleAlert, X } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import { Virtualizer } from 'virtua';
import { clientsOf, guaranteeOf, isAttached, keepsHistory } from '#app/run/branch.ts';
import { resultStateAt } from '#app/narration/verdicts/client-result.ts';
import type { PropertyState } from '#model/property.ts';
import { lostAt } from '#app/narration/verdicts/verdict.ts';
import type { NodeId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import type { NodeRecord } from '#model/world.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { useNow, type Operation } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';
import styles from './Clients.module.css';
import { foldOperations, operationsOf } from './operations.ts';
import { Verdict } from './Verdict.tsx';

/** A row of the list. All clients share one list so that they share one scroll bar. */
type Item = { readonly client: NodeId; readonly count: number } | Fold | Operation;
type Fold = { readonly client: NodeId; readonly older: number; readonly isOpen: boolean };

/** `scroller` is the element that scrolls. */
export function Clients({ scroller }: { readonly scroller: React.RefObject<HTMLElement | null> }) {
  const { clients: strings } = useStrings(drawerStrings);
  const { branch, world, history, cursor, checkState } = useNow();
  const selected = useLabState(({ selection }) => (selection?.type === 'operation' ? selection.op : null));
  const clients = clientsOf(branch, cursor);
  const wrong = branch.monitors[cursor]?.wrong?.op ?? null;
  const lost = lostAt(branch, cursor);
  const [unfolded, setUnfolded] = useState<{ readonly [client: NodeId]: boolean }>({});
  const histories = useMemo(() => clients.map((client) => operationsOf(history, client)), [clients, history]);
  const verdictOf = ({ op, returned }: Operation): PropertyState =>
    returned === null ? 'holds' : resultStateAt(branch, cursor, op, returned.seq);
  const marked = new Set([selected, wrong, ...lost]);
  const isMarked = (operation: Operation): boolean =>
    marked.has(operation.op) || (checkState.violated.length > 0 && verdictOf(operation) === 'violated');
  const list = clients.flatMap((client, index): readonly Item[] => {
    const all = histories[index]!;
    const kept = foldOperations(all, clients.length, isMarked);
    const header = { client, count: all.length };
    if (kept === all) return [header, ...all];
    const fold = { client, older: all.length - kept.length, isOpen: unfolded[client] === true };
    // The button stays where the first operation is left out, whether it is open or not.
    const gap = all.findIndex((operation, at) => operation !== kept[at]);
    return [header, ...all.slice(0, gap), fold, ...(fold.isOpen ? all : kept).slice(gap)];
  });
  if (clients.length === 0) return <p className={styles.none}>{strings.none}</p>;
  // Most workloads of attached programs are checked by properties instead of a specification.
  const isCheckedByProperties = !keepsHistory(branch) || (isAttached(branch) && guaranteeOf(branch) === null);
  return (
    <div className={styles.list}>
      {!isCheckedByProperties && <Verdict />}
      <Virtualizer scrollRef={scroller}>
        {list.map((item) =>
          'count' in item ? (
            <ClientHeader key={item.client} client={item.client} count={item.count} record={world.nodes[item.client]} />
          ) : 'older' in item ? (
            <FoldButton
              key={`older ${item.client}`}
              fold={item}
              onToggle={() => setUnfolded({ ...unfolded, [item.client]: !item.isOpen })}
            />
          ) : (
            <OperationRow
              key={item.op}
              operation={item}
              now={item.returned === null ? world.now : 0}
              selected={item.op === selected}
              verdict={verdictOf(item)}
              alarm={item.op === wrong ? 'firstWrong' : lost.includes(item.op) ? 'lostWrite' : null}
            />
          ),
        )}
      </Virtualizer>
    </div>
  );
}

function FoldButton({ fold: { older, isOpen }, onToggle }: { readonly fold: Fold; readonly onToggle: () => void }) {
  const { clients: strings } = useStrings(drawerStrings);
  const Icon = isOpen ? ChevronUp : ChevronDown;
  return (
    <button type="button" className={styles.operation} aria-expanded={isOpen} onClick={onToggle}>
      <Icon size={14} className={styles.glyph} aria-hidden />
      <span className={styles.soft}>{strings.older(older)}</span>
    </button>
  );
}

function ClientHeader({
  client,
  count,
  record,
}: {
  readonly client: NodeId;
  readonly count: number;
  readonly record: NodeRecord | undefined;
}) {
  const lab = useLab();
  const strings = useStrings(panelStrings);
  const { clients } = useStrings(drawerStrings);
  const isListed = useLabState(({ branch }) => keepsHistory(branch));
  const workloads = useLabState(({ plugin }) =>
    plugin.commands.examples.filter((example) => example.startsWith('workload ')),
  );
  const labelOf = (command: string): string => {
    const [, ms] = /^workload (\d+)ms$/.exec(command) ?? [];
    if (ms !== undefined) return clients.startWorkload(ms);
    return command === 'workload off' ? clients.stopWorkload : command;
  };
  return (
    <div className={styles.client}>
      <div className={styles.who}>
        <button type="button" className={styles.name} onClick={() => lab.select({ type: 'node', node: client })}>
          {client}
        </button>
        <span className={styles.soft}>
          {[
            ...(record?.status === 'up' ? [] : [strings.status[record?.status ?? 'down']]),
            ...(isListed ? [clients.operations(count)] : []),
          ].join(' · ')}
        </span>
      </div>
      <div className={styles.asks}>
        <button
          type="button"
          className={controls.button}
          aria-label={clients.requestOf(client)}
          onClick={() => lab.openDialog({ type: 'request', client, to: null })}
        >
          {clients.request}
        </button>
        {workloads.map((command) => (
          <button
            key={command}
            type="button"
            className={controls.plain}
            onClick={() => void lab.choose({ type: 'request', node: client, command })}
          >
            {labelOf(command)}
          </button>
        ))}
      </div>
      {count === 0 && <p className={styles.soft}>{clients.noOperations}</p>}
    </div>
  );
}

/** `now` is the virtual time, which a pending operation needs. */
const OperationRow = memo(function OperationRow({
  operation,
  now,
  selected,
  alarm,
  verdict,
}: {
  readonly operation: Operation;
  readonly now: number;
  readonly selected: boolean;
  readonly verdict: PropertyState;
  /** The problem with this operation, if any. */
  readonly alarm: 'firstWrong' | 'lostWrite' | null;
}) {
  const lab = useLab();
  const { clients: strings } = useStrings(drawerStrings);
  const commands = useLabState(({ plugin }) => plugin.commands);
  const { duration } = useStrings(measureStrings);
  const { returned, invoked } = operation;
  const state = returned?.outcome ?? 'waiting';
  const result =
    returned === null || returned.outcome !== 'ok'
      ? ''
      : typeof returned.result === 'object'
        ? resultText(returned.result)
        : JSON.stringify(returned.result);
  return (
    <button
      type="button"
      className={styles.operation}
      data-state={state}
      data-verdict={verdict}
      data-wrong={alarm !== null || undefined}
      aria-pressed={selected}
      onClick={() => lab.select({ type: 'operation', op: operation.op })}
    >
      <Glyph state={alarm === null ? state : 'wrong'} />
      <code className={styles.command}>
        {commandLabel(commands.print(operation.command))}
        {result !== '' && ` → ${result}`}
      </code>
      {alarm !== null && <span className={styles.wrong}>{strings.verdict[alarm]}</span>}
      <span className={styles.outcome}>
        {returned === null
          ? strings.waiting(duration(now - invoked.at))
          : `${strings.outcomes[returned.outcome]} · ${duration(returned.at - invoked.at)}`}
      </span>
    </button>
  );
});

function Glyph({ state }: { readonly state: 'waiting' | 'ok' | 'fail' | 'unknown' | 'wrong' }) {
  const Icon = { waiting: Clock3, ok: Check, fail: X, unknown: CircleHelp, wrong: TriangleAlert }[state];
  return <Icon size={14} className={styles.glyph} aria-hidden />;
}
