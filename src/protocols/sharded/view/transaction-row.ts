/** The last row of the grid of shards, which shows each group's outcome of one transaction. */
import type { ShardsPanel, TransactionPart } from '#model/panels/shards-panel.ts';
import type { PropertyFailure } from '#model/view.ts';
import type { GroupMachine } from '#protocols/sharded/node/state.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { parseTid, transactionNamedBy } from './violations.ts';

const SIGNS = { commit: '✓', abort: '✗' };

/**
 * Chooses an open transaction, or else one that has made a property fail, or else the latest. The latest is shown only
 * until a client's request replaces it.
 */
export function chooseTransaction(
  observed: ShardedObserved,
  machines: readonly GroupMachine[],
  failures: readonly PropertyFailure[],
): string | null {
  const [open] = machines.flatMap(({ prepared }) => Object.keys(prepared));
  const failed = failures
    .map((failure) => transactionNamedBy(failure, observed))
    .find((tid) => tid !== undefined && (observed.outcomes[tid] ?? observed.obeyed[tid]) !== undefined);
  const latest = Object.keys(observed.outcomes).at(-1);
  return open ?? failed ?? (latest !== undefined && isPresent(observed, latest) ? latest : null);
}

const isPresent = ({ presentTransactions }: ShardedObserved, tid: string): boolean =>
  presentTransactions.includes(parseTid(tid).op);

export function transactionRow(
  tid: string,
  observed: ShardedObserved,
  machines: readonly GroupMachine[],
  failures: readonly PropertyFailure[],
  strings: ViewStrings['grid'],
): NonNullable<ShardsPanel['transaction']> {
  const { client, coordinator } = parseTid(tid);
  const hasFailed = failures.some((failure) => transactionNamedBy(failure, observed) === tid);
  const parts = machines.map(({ group, prepared }): TransactionPart | null => {
    const role = group === coordinator ? strings.coordinator : '';
    if (prepared[tid] !== undefined) return { text: strings.prepared, mood: hasFailed ? 'bad' : 'warn', role };
    const outcome = group === coordinator ? observed.outcomes[tid] : observed.obeyed[tid]?.[group];
    if (outcome === undefined) return null;
    // A checker reports only a property's first failure, so a later transaction may have failed too.
    if (failures.length > 0) return { text: strings.outcomes[outcome], mood: hasFailed ? 'bad' : 'plain', role };
    return {
      text: `${SIGNS[outcome]} ${strings.outcomes[outcome]}`,
      mood: outcome === 'commit' ? 'good' : 'plain',
      role,
    };
  });
  const heading = isPresent(observed, tid)
    ? { label: strings.transaction, remark: strings.from(client) }
    : strings.earlier;
  return { ...heading, parts };
}
