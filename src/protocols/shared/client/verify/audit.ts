/** The parts of an audit that the replicated key-value stores share. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId } from '#model/protocol.ts';
import { isKeyValue } from '#protocols/shared/client/node/key-value.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { clientsNeverRetry, countRequests, timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { correctText, possibleEndings, type Write } from '#protocols/shared/kit/verify/final-values.ts';
import { operationsOnKey } from '#protocols/shared/kit/verify/operations-by-key.ts';

/** The kinds of writes that the other stages of an audit do not use. */
export const OTHER_WRITES: readonly string[] = ['delete x', 'append x a', 'cas x a b'];

/** `isProtected` says whether the settings guarantee that an acknowledged write survives. */
export function keyValueAudit(
  { env, operations, hasDuplicates, hasInitialDisks }: AuditedRun,
  isProtected: (write: Operation) => boolean = () => true,
): Pick<AuditPlan, 'read' | 'write' | 'correctResult'> {
  const mayRepeat = hasDuplicates && env.config['sessions'] === false;
  const writesOf = (key: string) =>
    operationsOnKey(operations, key).flatMap((operation): Write<string | null>[] => {
      const { command, returned } = operation;
      if (!isKeyValue(command) || command.op === 'get') return [];
      const hadNoEffect = returned?.outcome === 'fail' || (command.op === 'cas' && returned?.result === false);
      if (hadNoEffect && !mayRepeat) return [];
      const value = command.op === 'cas' ? command.new : command.op === 'delete' ? null : command.value;
      const isCertain = returned?.outcome === 'ok' && !hadNoEffect && isProtected(operation);
      return [{ operation, replaces: command.op !== 'append', value, isCertain, mayRepeat }];
    });
  return {
    read: (key) => `get ${key}`,
    write: (key, value) => `put ${key} ${value}`,
    correctResult: (key, result) => (hasInitialDisks ? undefined : correctText(possibleEndings(writesOf(key)), result)),
  };
}

/** The audit of a replicated log whose members can change. Every member has the same values. */
export function replicatedLogAudit(run: AuditedRun, members: readonly NodeId[], voters: readonly NodeId[]): AuditPlan {
  return {
    ...keyValueAudit(run),
    readCopy: (key) => `get ${key} local`,
    freshness: 'ReadSafety',
    patience: timesLongest(run, 50, 'electionTimeout'),
    servers: members,
    survivesPowerFailure: true,
    overlapsReads: clientsNeverRetry(run),
    retired: run.env.servers.filter((id) => !members.includes(id)),
    tolerates: (down) => leavesMajority(voters, down),
    needsAllFirst: countRequests(run, 'add', 'learner', 'remove', 'members') > 0,
  };
}

/** A request outlives its client's patience, and even its client. */
export function isAdminRequestInFlight({ world }: AuditedRun): boolean {
  return world.packets
    .map(({ message }) => message as ClientMessage)
    .some((message) => message.type === 'ClientRequest' && isAdmin(message.command));
}

/** False while a client is opening its session, which adds an entry to the log. */
export function areClientsQuiet({ env, world }: AuditedRun): boolean {
  return Object.entries(world.nodes).every(([id, { timers }]) => env.servers.includes(id) || !('retry' in timers));
}

export function leavesMajority(voters: readonly NodeId[], down: readonly NodeId[]): boolean {
  return 2 * voters.filter((id) => !down.includes(id)).length > voters.length;
}
