/** The English texts of the properties, and the reasons why they may fail. */
import { quantity } from '#base/english.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { Cause, Reason } from '#protocols/primary-backup/verify/guarantees.ts';
import type { PropertyParams } from '#protocols/primary-backup/verify/properties.ts';

/** Each completes the sentences "This configuration does not guarantee …" and "This can happen …". */
export const REASONS: { readonly [reason in Exclude<Reason, `${string}-disk`>]: string } = {
  asynchronous: 'because replication is asynchronous',
  'redis-wait': 'because WAIT only counts replicas, and a failover or restart can still discard the write',
  'semi-sync-timeout': 'after semi-sync has fallen back to asynchronous',
  'wait-cancelled': 'when the wait for a replica is cancelled',
  'no-fsync': 'because writes are acknowledged before they are synced to disk',
  'no-persistence': 'because the data is kept only in memory',
  'replica-not-synced': 'because replicas confirm writes before they sync them to disk',
  'manual-promotion': 'when the operator promotes a replica that has not confirmed the write',
  'relay-log': 'when a replica is promoted before it has applied its relay log',
  'relay-log-purged': 'because a MariaDB replica discards its relay log when replication starts',
  'small-quorum': 'when a failover can succeed without any of the servers that confirmed the write',
  'operator-command': 'after the operator has promoted, repointed or reconfigured a server',
  'no-fencing': 'because nothing stops an old primary that has not heard of its successor',
  'clock-fault': 'when a clock or timer is wrong, because the lease depends on it',
  'replica-write': 'because read_only is OFF, so a replica accepts writes',
  errant: 'because a diverged MySQL server follows the primary and keeps its errant transactions',
  'rewind-failed': 'when a checkpoint has removed the log that a rewind needs',
  'replica-read': 'for reads from a replica',
  'diverged-read': 'when a replica’s log has diverged, because a read waits only for a position in the log',
  'visible-early': 'because other clients can read a write before a replica has it',
  'visible-unconfirmed':
    'because a restart, a promotion or a lost connection reveals writes that no replica has confirmed',
  'majority-read': 'because a majority read skips writes that a majority does not have yet',
  diverged: 'because a server whose log has diverged needs a rewind or a rebuild',
  'log-removed': 'when the primary has removed the log that a replica needs',
  'not-repointed': 'until the operator points every server at the same primary',
};

export const englishConditions: NonNullable<ProtocolStrings['conditions']> = {
  ...Object.fromEntries(Object.entries(REASONS).map(([reason, text]) => [reason, () => text])),
  settings: () => 'because it allows stale reads or lost writes',
  'weaker-command': () => 'after a command has overridden the settings',
};

/** How a primary came to lack a write. `them` is 'it' or 'them'. */
export function causeText(primary: string, cause: Cause, them: string): string {
  if (cause === 'no-copy') return `no server has ${them} any more`;
  if (cause === 'restart') return `${primary} restarted without ${them}`;
  if (cause === 'never-sent') return `the primary ${primary} does not have ${them}`;
  return cause === 'discarded'
    ? `${primary} discarded ${them} when it was promoted`
    : `${primary} became the primary without ${them}`;
}

export const englishFailures: NonNullable<ProtocolStrings['failures']> = {
  AcknowledgedWritesSurvive: {
    what: ({ count }) =>
      typeof count === 'number'
        ? `${quantity(count, 'acknowledged write was', 'acknowledged writes were')} lost.`
        : 'An acknowledged write was lost.',
    guarantee: 'durability',
  },
  OnePrimary: { what: 'Split brain: two primaries acknowledged writes.', guarantee: 'a single primary' },
  ReadValuesSurvive: { what: 'A client read a value that was later lost.', guarantee: 'durable reads' },
  ReadYourWrites: { what: 'A client did not see its own write.', guarantee: 'read-your-writes' },
  CopiesAgree: { what: 'The copies differ.', guarantee: 'identical copies' },
  ReplicasCatchUp: { what: 'A server is not catching up.', guarantee: 'that servers converge' },
};

export const englishProperties = propertyTexts<PropertyParams>(
  {
    AcknowledgedWritesSurvive: `Acknowledged writes survive
      Every write that was acknowledged to a client still exists somewhere, and the current primary has it. This is guaranteed only for a write that waited for replicas, and only if the failover must pick one that has it.`,
    OnePrimary: `Only one primary acknowledges writes
      After a promotion, the old primary acknowledges no write that the new one lacks. This needs a switchover, a lease, or writes that wait for replicas which reject the old primary. With leases, a manual promotion counts from the new primary’s first lease. Automatic failover never gives one epoch to two servers.`,
    ReadValuesSurvive: `Values that were read survive
      The current primary has every write whose value a client has read. This needs a write to stay hidden until it is replicated.`,
    ReadYourWrites: `Clients read their own writes
      A read includes the same client’s latest acknowledged write to that key.`,
    LogMatching: `Logs that share an entry are equal up to it
      If two servers have the same entry, they also have the same entries before it.`,
    StateMatchesLog: `The data matches the log
      A server’s data, and any snapshot or response that it sends, is the result of applying its log up to the stated position.`,
    ReplicasCatchUp: `Replicas catch up
      While there are no faults, every server soon applies what the primary has applied, so all copies converge.`,
    CopiesAgree: `No replica has errant writes
      A server that follows the primary has no data that the primary never had. Only MySQL and MariaDB allow that.`,
    Failover: `A failover happens
      A replica becomes the primary.`,
    WriteAcknowledged: `A write is acknowledged
      The primary reports success for a write.`,
  },
  {
    AcknowledgedWritesSurvive: ({ count, op, command, node, primary, cause }) =>
      `${node} acknowledged “${command}” (${op}), but ${causeText(primary, cause, 'it')}.${count > 1 ? ` In total, ${count} acknowledged writes are lost.` : ''}`,
    OnePrimary: (params) =>
      'epoch' in params
        ? `${params.primary} and ${params.node} were both promoted in epoch ${params.epoch}.`
        : `${params.node} acknowledged “${params.command}” although ${params.primary} had replaced it as the primary.`,
    ReadValuesSurvive: ({ op, command, node, primary, cause }) =>
      `“${command}” (${op}) read a value at ${node}, but ${causeText(primary, cause, 'that value')}.`,
    ReadYourWrites: ({ node, client, command }) =>
      `${node} answered a read by ${client} without that client’s “${command}”.`,
    LogMatching: ({ node, other, index }) =>
      `${node} and ${other} differ at position ${index}, although both have later entries from the same primary.`,
    StateMatchesLog: (params) =>
      'op' in params
        ? `${params.node}’s response to “${params.command}” (${params.op}) does not match ${params.command === 'WAIT' ? 'the replicas’ logs' : 'its log'}.`
        : `${params.isSnapshot ? `The snapshot that ${params.node} sent` : `The data on ${params.node}`} is not the result of the log up to position ${params.index}.`,
    ReplicasCatchUp: ({ node, primary, index }) =>
      `${node} has not applied ${primary}’s entry ${index}, although there are no faults.`,
    CopiesAgree: ({ node, keys }) =>
      `${node} is a replica, but its own writes make it differ from the primary in ${keys.slice(0, 5).join(', ')}${keys.length > 5 ? ', …' : ''}.`,
    Failover: ({ node }) => `${node} was promoted.`,
    WriteAcknowledged: ({ node }) => `${node} acknowledged a write.`,
  },
);
