/** Labels for transactions on the stage. */
import type { Label, ShownValue } from '#model/stage-view.ts';
import type { Plain } from '#model/protocol.ts';
import type { OperationLabels } from '#protocols/shared/client/view/stage.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { labelFor, storeValues } from '#protocols/shared/kit/view/stage.ts';
import {
  isTransaction,
  type Operation,
  type Reads,
  type Store,
} from '#protocols/shared/transactions/node/operations.ts';
import type { CommitStrings } from '#protocols/shared/transactions/strings/stage.ts';

/** Formats operations as a label, such as "x = 1, y = 2". */
export function operationsLabel(words: SharedStageStrings, ops: readonly Operation[]): Label {
  const [from, to] = ops;
  if (ops.length === 2 && from?.op === 'add' && to?.op === 'add' && to.amount > 0 && from.amount === -to.amount)
    return { text: words.change.transfer(to.amount, from.key, to.key) };
  const text = ops.map((operation) => operationText(words, operation)).join(', ');
  return ops.length === 1 && from?.op === 'put' ? labelFor(text, from.value) : { text };
}

function operationText({ change, value }: SharedStageStrings, operation: Operation): string {
  const { key } = operation;
  if (operation.op === 'get') return change.read(key);
  if (operation.op === 'add') return change.add(key, operation.amount);
  return (operation.op === 'put' ? value : change.check)(key, operation.value);
}

/** `other` labels the commands that are not transactions. */
export function transactionOperations(words: SharedStageStrings, other: OperationLabels): OperationLabels {
  return {
    request: (command) => (isTransaction(command) ? operationsLabel(words, command.ops) : other.request(command)),
    result: (command, result) => (isTransaction(command) ? readsLabel(words, result) : other.result(command, result)),
  };
}

function readsLabel({ client, value, empty }: SharedStageStrings, result: Plain): Label {
  const reads = Object.entries((typeof result === 'object' ? (result ?? {}) : {}) as Reads);
  const values = reads.map(([key, found]) => value(key, found ?? empty)).join(', ');
  return { text: values === '' ? client.committed : client.read(values) };
}

/** What a transaction will write if it commits. Until then its keys are locked. */
export function lockedWrites(words: SharedStageStrings, writes: Store): readonly ShownValue[] {
  return storeValues(words, writes, 'pending').map((value) => ({ ...value, icon: 'lock' }));
}

/** How the latest transaction has ended at a server. */
interface Ending {
  readonly outcome: 'commit' | 'abort';
  readonly ops: readonly Operation[];
  /** The operations on this server's keys. */
  readonly share: readonly Operation[];
}

/**
 * A server's values and pending writes, followed by a badge with the outcome. Beside a value from another transaction,
 * the badge names its own operations, so that it is not read as the fate of that value.
 */
export function valuesWithOutcome(
  words: SharedStageStrings,
  strings: CommitStrings,
  store: Store,
  pending: readonly Store[],
  ending: Ending | null,
): readonly ShownValue[] {
  const locked = pending.flatMap((writes) => lockedWrites(words, writes));
  const values = [...storeValues(words, store), ...locked];
  if (ending === null) return values;
  const { outcome, ops, share } = ending;
  const isOwn = ([key, value]: readonly [string, string]): boolean =>
    outcome === 'commit' &&
    share.some((one) => one.key === key && (one.op === 'add' || (one.op === 'put' && one.value === value)));
  const word = strings.outcomes[outcome];
  const isClear = locked.length === 0 && Object.entries(store).every(isOwn);
  const text = isClear ? word : strings.outcomeOf(word, operationsLabel(words, share.length > 0 ? share : ops).text);
  return [...values, { text, state: 'plain', icon: outcome === 'commit' ? 'yes' : 'no' }];
}
