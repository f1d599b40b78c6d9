/**
 * The rules that a scenario can switch off, the properties that each one protects, and the sources of the notes.
 */
import type { RuleId } from '#model/protocol.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { noteSources } from '#protocols/shared/kit/node/notes.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { OWN_NOTES, SHARD_MOVES } from '#protocols/sharded/node/notes.ts';
import type { ShardedProperty } from './properties.ts';

const LAB = 'MIT 6.5840, lab 5B';
const SPANNER = 'Spanner §4.2.1';

const RULES = {
  // Configurations
  'configs-in-order': { source: LAB, guards: ['ConfigsInOrder', 'ShardKept', 'ServedByOne'] },
  'balance-minimal': { source: 'MIT 6.5840, lab 5A', guards: ['FewestMoves'] },
  'newer-map-only': { source: 'MIT 6.5840, lab 5', guards: ['MapForward'] },
  // Moves
  'check-owner-at-apply': { source: LAB, guards: ['OwnerExecutes'] },
  'install-before-serve': { source: LAB, guards: ['ServedByOne', 'ShardKept'] },
  'sessions-move-with-shard': { source: LAB, guards: ['MovedWhole', 'ExactlyOnce'] },
  'delete-after-ack': { source: LAB, guards: ['ShardKept'] },
  'moves-wait-for-prepared': { source: SHARD_MOVES, guards: ['Atomic', 'OwnerExecutes'] },
  'session-table': { source: 'Raft §6.3', guards: ['ExactlyOnce'] },
  // Transactions
  'prepare-logged-before-vote': { source: SPANNER, guards: ['VoteIsLogged', 'Atomic'] },
  'decision-logged-before-told': { source: SPANNER, guards: ['ToldIsDecided', 'Atomic'] },
  'locks-until-decision': { source: 'BHG §7.3', guards: ['PreparedLocked'] },
  'end-after-acks': { source: 'R* §2', guards: ['Atomic', 'ToldIsDecided'] },
  'presume-through-log': { source: 'Raft §6.4; R* §3', guards: ['ToldIsDecided', 'Atomic'] },
  'late-prepare-refused': { source: 'R* §2', guards: ['Atomic'] },
  'latest-answer-kept': { source: 'Raft §6.3', guards: ['ExactlyOnce'], since: 2 },
} as const satisfies RuleTable<ShardedRule, ShardedProperty>;

export const SHARDED_RULES = rulesIn(RULES);

const from = noteSources<RuleId>();

/**
 * The Raft notes that a group can record, each with the source that Raft gives it. The notes about snapshots and fsyncs
 * are left out, because these groups take no snapshots and never wait for the disk. No note counts as a key event.
 */
export const RAFT_NOTES = Object.fromEntries(
  Object.entries(raftGroupChecker.notes)
    .filter(([name]) => name !== 'synced' && !name.startsWith('snapshot-'))
    .map(([name, { source }]) => [name, from(source)] as const),
);

export const SHARDED_NOTES = {
  ...RAFT_NOTES,
  ...clientNotes(from('Raft §6.3'), {
    'client-not-understood': from('MIT 6.5840, lab 5B'),
    'client-follows': from('Raft §6.2'),
    'client-pauses': from('Raft §6.2'),
  }),
  ...OWN_NOTES,
};
