/** Decides whether a configuration guarantees that a write survives, and if it does not, why. */
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import { locate } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Log, Policy } from '#protocols/primary-backup/node/state.ts';
import type { Requirement } from './requirements.ts';

/** Why a failure is not a violation. Each reason is an `Exemption.kind`, with its text in the strings' `conditions`. */
export type Reason =
  | 'asynchronous'
  | 'redis-wait'
  | 'semi-sync-timeout'
  | 'wait-cancelled'
  | 'no-fsync'
  | 'no-persistence'
  | 'replica-not-synced'
  | 'manual-promotion'
  | 'relay-log'
  | 'relay-log-purged'
  | 'small-quorum'
  | 'operator-command'
  | 'no-fencing'
  | 'replica-write'
  | 'errant'
  | 'rewind-failed'
  | 'clock-fault'
  | 'replica-read'
  | 'diverged-read'
  | 'visible-early'
  | 'visible-unconfirmed'
  | 'majority-read'
  | 'diverged'
  | 'log-removed'
  | 'empty-disk'
  | 'older-disk'
  | 'not-repointed';

/** Identifies an entry in any server's log. */
export interface Position {
  readonly index: number;
  readonly branch: string;
}

export function hasEntry(log: Log, { index, branch }: Position): boolean {
  return locate(log, index, branch) !== null;
}

export function carries(message: Message, entry: Position): boolean {
  if (message.type === 'Snapshot') return hasEntry(message.log, entry);
  return (
    'entries' in message &&
    message.entries.some(({ index, branch }) => index === entry.index && branch === entry.branch)
  );
}

/** An entry that a client relies on, because its write was acknowledged or because the client has read it. */
export interface Relied extends Position, Requirement {
  readonly op: OpId;
  readonly command: Plain;
  readonly epoch: number;
  /** The server that responded, and when. */
  readonly node: NodeId;
  readonly at: Millis;
  /** The replicas that had confirmed a write, and really had it. */
  readonly confirmedBy?: readonly NodeId[];
  /** Set if the server crashed in the step in which it responded, so that its log may never have shown the entry. */
  readonly hasCrashed?: boolean;
  /** Set if the response did not wait for any replica. */
  readonly weakness: Reason | null;
}

/** The events of a run that can weaken the guarantees. `faults.ts` decides whether one matters to a given entry. */
export interface Risks {
  /** The operator has promoted or repointed a server without a failover, so a failover's quorum proves nothing. */
  readonly operator: boolean;
  /** A crash has removed entries from some server's log. */
  readonly crashLoss: boolean;
  readonly clock: boolean;
}

/**
 * How the current primary came to lack an entry: it restarted without it, it had the entry and discarded it when it was
 * promoted, or it was promoted by the given means without ever having it. With `no-copy`, no primary has
 * started without it yet, but no server or message has it any more.
 */
export type Cause = 'restart' | 'discarded' | 'no-copy' | Policy['failover'] | 'switchover' | 'never-sent';

/** `primary` is the server that lacks the entry. Returns null if the entry was guaranteed to survive. */
export function lossReason(entry: Relied, primary: NodeId, cause: Cause, policy: Policy, risks: Risks): Reason | null {
  const { required, level, fsync, weakness } = entry;
  if (weakness === 'replica-write') return weakness;
  // Not even asynchronous replication lets an entry disappear by itself.
  const isUnexplained =
    cause === 'restart' ? !risks.crashLoss : cause === 'no-copy' && !risks.crashLoss && !risks.operator;
  if (isUnexplained) return null;
  if (cause === 'restart') return policy.unsynced === 'none' ? 'no-persistence' : fsync ? null : 'no-fsync';
  if (weakness !== null) return weakness;
  // The response came too early, so no choice of primary was safe.
  if ((entry.confirmedBy?.length ?? required) < required) return null;
  if (cause === 'no-copy') return risks.operator ? 'operator-command' : null;
  if (cause === 'discarded') return 'relay-log';
  const hadIt = required >= policy.members.length - 1 || entry.confirmedBy?.includes(primary) === true;
  if (cause === 'operator' && !hadIt) return 'manual-promotion';
  const isSynced = level === 'synced' || (level === 'applied' && policy.appliesAfterSync);
  if (!isSynced && risks.crashLoss) return policy.purgesRelayLog ? 'relay-log-purged' : 'replica-not-synced';
  if (risks.operator) return 'operator-command';
  // The servers that have the entry and those that take part in a failover must overlap.
  const overlaps = policy.failover === 'operator' || required + 1 + policy.quorum > policy.members.length;
  return hadIt || overlaps ? null : 'small-quorum';
}
