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
