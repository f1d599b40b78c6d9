/** The sharded store's audit: every key is served, wherever its shard has moved, while each group has a majority. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId } from '#model/protocol.ts';
import { allGroups, membersOf } from '#protocols/sharded/node/layout.ts';
import { keyValueAudit, leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { isTransaction, type Reads } from '#protocols/shared/transactions/node/operations.ts';
import { transactionAudit } from '#protocols/shared/transactions/verify/audit.ts';
import { leaderIn, type ShardedWorld } from './records.ts';

export function shardedAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  // A transaction's outcome applies to each of its operations, and a plain put is a transaction of one.
  const singles = run.operations.flatMap((one): readonly Operation[] =>
    isTransaction(one.command) ? one.command.ops.map((command) => ({ ...one, command })) : [one],
  );
  const transactions = singles.map((one) => ({ ...one, command: { op: 'txn', ops: [one.command] } }));
  const uses = (key: string, ...ops: readonly string[]) =>
    singles.some(({ command, returned }) => {
      const { op, key: its } = command as { readonly op: string; readonly key?: string };
      return its === key && ops.includes(op) && returned?.outcome !== 'fail';
    });
  const tolerates = (down: readonly NodeId[]): boolean =>
    allGroups(env).every((group) => leavesMajority(membersOf(env, group), down));
  const texts = keyValueAudit({ ...run, operations: singles });
  return {
    ...texts,
    patience: 10_000 + timesLongest(run, 5, 'voteTimeout', 'poll'),
    servers: env.servers,
    isRouted: true,
    tolerates,
    failover: {
      // The controller comes last, because not all leaders can stay down if the groups share servers.
      leaders: () =>
        allGroups(env)
          .toReversed()
          .flatMap((group) => leaderIn(run.world as ShardedWorld, group) ?? []),
      survives: tolerates,
    },
    correctResult(key, result) {
      if (!uses(key, 'add')) return texts.correctResult!(key, result);
      if (uses(key, 'append', 'cas', 'delete')) return undefined;
      const correct = transactionAudit({ ...run, operations: transactions }).correctResult!(key, { [key]: result });
      return (correct as Reads | undefined)?.[key];
    },
  };
}
