/** The reads and writes of an audit for the subjects with transactions. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Plain } from '#model/protocol.ts';
import { possibleEndings, possibleSums, type Ending, type Write } from '#protocols/shared/kit/verify/final-values.ts';
import { operationsOnKey } from '#protocols/shared/kit/verify/operations-by-key.ts';
import { isTransaction, type Reads } from '#protocols/shared/transactions/node/operations.ts';

/** A put has a text, and an add has an amount. */
type Value = string | number;

export function transactionAudit({
  operations,
  hasInitialDisks,
}: AuditedRun): Pick<AuditPlan, 'read' | 'write' | 'correctResult'> {
  const writesOf = (key: string) =>
    operationsOnKey(operations, key).flatMap((operation) => {
      const { command, returned } = operation;
      if (!isTransaction(command) || returned?.outcome === 'fail') return [];
      return command.ops.flatMap((one): Write<Value>[] => {
        if (one.key !== key || (one.op !== 'put' && one.op !== 'add')) return [];
        const value = one.op === 'put' ? one.value : one.amount;
        return [{ operation, replaces: one.op === 'put', value, isCertain: returned?.outcome === 'ok' }];
      });
    });
  return {
    read: (key) => `get ${key}`,
    write: (key, value) => `put ${key} ${value}`,
    correctResult(key, result): Plain | undefined {
      const values = possibleEndings(writesOf(key)).flatMap(valuesOf);
      return hasInitialDisks || values.includes((result as Reads)[key] ?? null) ? undefined : { [key]: values[0]! };
    },
  };
}

function valuesOf({ base, certain, uncertain }: Ending<Value>): readonly (string | null)[] {
  const sums = possibleSums(Number(base), { certain: certain.map(Number), uncertain: uncertain.map(Number) });
  return [...(certain.length === 0 ? [base as string | null] : []), ...[...sums].map(String)];
}
