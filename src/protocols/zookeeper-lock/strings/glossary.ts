/** Terms on the labels of a ZooKeeper lock, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';
import { lockGlossaryEnglish } from '#protocols/locks/strings/glossary.ts';

const en = glossary({
  ...lockGlossaryEnglish,
  'session, sessions':
    'What ZooKeeper knows of a running client. It outlasts connections and leaders, and expires when the leader hears nothing of it.',
  'session timeout': 'How long the leader keeps a session of which it hears nothing.',
  'lock node, lock nodes, write node, read node':
    'A client’s place in the queue of a lock: an entry in ZooKeeper’s tree that is ephemeral and sequential.',
  'leader node, leader nodes':
    'An ephemeral node that an elected client creates, to show that it knows. It has nothing to do with the leader of the servers.',
  'leader, leaders':
    'Of the servers: the one that orders all transactions and times the sessions. Of an election among clients: the first candidate.',
  'election, elections':
    'Among the servers: they agree on a leader by votes. Among clients: they queue as for a lock, and the first one leads.',
  'candidate, candidates': 'A client that has a node in the queue of an election. The first one leads.',
  'session password':
    'Comes with a session, and is needed to connect to it again. Servers compute it from the session’s number.',
  revocable: 'Of a lock: its holder watches its own node, and unlocks when another client writes “unlock” there.',
  'bad version':
    'The answer to a delete that names another version than the node has. A version counts the writes to a node.',
  ephemeral: 'Of a node: it is deleted when the session that created it ends.',
  sequential: 'Of a node: the leader appends a rising number to its name.',
  directory: 'The node of a lock in ZooKeeper’s tree. Its children are the lock nodes.',
  predecessor: 'The node with the next lower number; for a reader, the next lower one of a writer.',
  '[watches]': 'Requests to be notified once when a node changes. Only the client’s own server keeps them.',
  'herd effect': 'One release wakes all waiting clients, although only one of them can get the lock.',
  disconnected: 'The client has no connection to a server, and does not know whether its session still lives.',
  'zxid, zxids':
    'The number of a transaction: 2.5 is the fifth of epoch 2. As a fencing token it is written as one number, 200005.',
  'epoch, epochs': 'A number for a period in which one server leads. Each new leader begins a higher one.',
  'transaction, transactions': 'A change of sessions or nodes. All servers apply the same ones in the same order.',
});

export const zookeeperGlossary = defineStrings('zookeeperGlossary', en);
