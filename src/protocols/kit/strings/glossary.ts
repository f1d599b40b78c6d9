/** Terms that several protocols use, explained for newcomers, and how a glossary is written. */
import type { GlossaryEntry } from '#model/protocol-strings.ts';

/**
 * By the forms in which a word is written, the first of them its title: `'term, terms': 'A period …'`. A form in brackets
 * is explained as a label only, because it means other things in sentences: `'[next], nextIndex'`.
 */
export type GlossaryTexts = { readonly [forms: string]: string };

export function glossary(texts: GlossaryTexts): readonly GlossaryEntry[] {
  return Object.entries(texts).map(([key, text]) => {
    const forms = key.split(', ');
    return { forms: forms.map(bare), labelsOnly: forms.filter((form) => form !== bare(form)).map(bare), text };
  });
}

const bare = (form: string): string => form.replace(/^\[(.*)\]$/, '$1');

const quorum: GlossaryTexts = {
  'quorum, quorums':
    'Enough servers for a decision, usually a majority. Any two quorums share a server, so a decision cannot miss an earlier one.',
  'majority, majorities': 'More than half: 2 of 3 servers, 3 of 5. Any two majorities share a server.',
};

const clients: GlossaryTexts = {
  'session, sessions':
    'What servers remember of a client: the number and the answer of its last command, so that a repeated request is executed only once.',
};

export const FORCED_WRITE =
  'A write is forced when its server waits until the disk has it (fsync). A power failure can erase what was not forced.';

const disks: GlossaryTexts = {
  'forced write, forced writes, [forced to disk up to], forced, forces, fsync': FORCED_WRITE,
};

const leaders: GlossaryTexts = {
  'leader, leaders, [leading], [leads]': 'The server that orders the commands of clients and sends them to the others.',
  'follower, followers, [following]': 'A server that copies the log of its leader and confirms what it has received.',
  'election, elections': 'How servers get a new leader: one of them needs the support of a quorum.',
  'election timeout':
    'How long a server waits for a message of its leader before it starts an election. It is random, so that two servers rarely start at the same time.',
  'heartbeat, heartbeats':
    'A message by which a leader shows that it is up. It is repeated when there is nothing else to send.',
  'lease, [lease from], leases':
    'A time during which the others elect no new leader, so that the leader can answer reads without asking them.',
};

const logs: GlossaryTexts = {
  'entry, entries': 'One command in a log, at a numbered position.',
  'no-op, no-ops': 'A command that changes nothing. A new leader uses it to settle what earlier leaders left open.',
  'log, logs':
    'The numbered list of commands that each server keeps on its disk. Servers that execute the same log reach the same state.',
  'state machine, state machines':
    'What the commands change: here keys and their values. The same commands in the same order lead to the same state.',
  'snapshot, snapshots':
    'The state after many commands. It replaces them, so that the log does not grow without limit.',
};

const transactions: GlossaryTexts = {
  'transaction, transactions':
    'Changes on several servers that must happen all or not at all, such as a transfer between two accounts.',
  'coordinator, coordinators, coordinates':
    'The server that asks all participants for their votes, decides, and tells them.',
  'participant, participants, [takes part in]': 'A server that stores a part of the data that a transaction changes.',
  'vote, votes, voted':
    'Yes: the participant can commit, and will if the decision is to commit. No: it cannot, and the transaction is aborted.',
  'commit, commits, committed': 'To make the changes of a transaction final on every server.',
  'abort, aborts, aborted': 'To discard the changes of a transaction on every server.',
  'in doubt':
    'A participant that has voted yes and does not know the decision is in doubt: it may neither commit nor abort by itself.',
  'lock, locks': 'While a transaction has locked a key, others that need the key wait or are refused.',
};

const redirects: GlossaryTexts = {
  leader: 'The server to which clients are redirected. Here that is the coordinator.',
};

const records: GlossaryTexts = {
  'log, logs': 'What a server writes to its disk, so that it still knows after a crash what it has voted and decided.',
};

const elections: GlossaryTexts = {
  'candidate, candidates': 'A server that asks the others for their votes, in order to become leader.',
  'pre-vote, pre-votes':
    'A trial election that changes no term. A server that cannot win it does not disturb a working leader.',
  'pre-candidate': 'A server that asks whether it could win an election, before it begins a new term.',
};

/** In English, by subject: a protocol takes those that it needs. */
export const commonEnglish = { quorum, clients, disks, leaders, elections, logs, transactions, redirects, records };
