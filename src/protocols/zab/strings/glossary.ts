/** Terms on ZAB's labels, explained. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'epoch, epochs, new epoch':
    'A number for a period in which one server leads. Each new leader begins the next epoch once a quorum has accepted it.',
  acceptedEpoch: 'The latest epoch that this server has accepted from a leader. It refuses leaders of older epochs.',
  currentEpoch: 'The latest epoch in which this server was synchronised with its leader or led itself.',
  'zxid, zxids, last zxid, lastLogged':
    'The number of a transaction, in two parts: 2.5 is the fifth transaction of epoch 2. Every transaction of a later epoch has a larger zxid.',
  'history, histories, outstanding proposals, outstandingProposals':
    'The transactions on a server’s disk, in order. The last ones may not be committed yet.',
  'transaction, transactions':
    'A change that the leader has created from a client’s command. All servers deliver the same transactions in the same order.',
  'committed, commit, commits, lastCommitted': 'A transaction is committed when a quorum has it on disk.',
  '[delivered], lastProcessed': 'Up to here the server has applied committed transactions.',
  ...common.leaders,
  'learner, learners': 'A server that receives transactions from the leader: a follower or an observer.',
  'observer, observers, [observing]': 'A server that receives committed transactions but does not vote.',
  'vote, votes, [votes for]':
    'Each server votes for the best history that it knows of: latest epoch, then highest zxid, then highest server number.',
  '[round], logicalclock (round)': 'The number of the election. Votes of an earlier round do not count.',
  '[state], zabState, [stage], [phases], discovery, broadcast':
    'Election, then discovery (agree on an epoch), synchronisation (take over the leader’s history), and broadcast (serve clients).',
  'synchronisation, [sync], synchronised, DIFF, TRUNC, SNAP':
    'How a learner gets the leader’s history: DIFF sends missing transactions, TRUNC removes surplus ones, SNAP sends the whole state.',
  looking: 'The state of a server that has no leader and takes part in an election.',
  ensemble: 'All servers of one ZooKeeper service.',
  'proposal, proposals': 'A transaction that the leader has sent to its followers and not yet committed.',
  NEWLEADER:
    'The message that ends a synchronisation. A learner acknowledges it once it has the leader’s history on disk.',
  syncLimit: 'How long a leader and a learner wait to hear from each other before they close their connection.',
  recvset: 'The votes that this server has received in the current round of the election.',
  outofelection:
    'The votes of servers that already lead or follow. A server that starts late finds the leader by them.',
  ...common.quorum,
  'snapshot, snapshots': common.logs['snapshot, snapshots']!,
  'state machine, state machines': common.logs['state machine, state machines']!,
  ...common.clients,
  ...common.disks,
});

export const zabGlossary = defineStrings('zabGlossary', en);
