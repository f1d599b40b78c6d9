/** Terms of Chubby, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';
import { lockGlossaryEnglish } from '#protocols/locks/strings/glossary.ts';

const en = glossary({
  ...lockGlossaryEnglish,
  cell: 'The replicas of one Chubby service, usually five. They keep one database by Multi-Paxos.',
  master: 'The replica that answers all clients. It is the leader of Multi-Paxos.',
  'master lease':
    'The time for which a majority has promised to elect no other master. Within it the master reads alone.',
  'session, sessions':
    'What a client has with the cell as long as its lease is renewed. Its locks and its cache depend on it.',
  'KeepAlive, KeepAlives': 'A client’s request for a new lease. The master holds it, and sends events with the reply.',
  'local lease': 'A client’s own estimate of its lease, which is meant to end before the master’s.',
  jeopardy: 'The state of a client whose local lease is over: it does not know whether its session lives.',
  'grace period': 'How long a client in jeopardy waits for a master before it gives up its session.',
  'epoch, epochs':
    'The number of a master, higher for each new one. Here it is the ballot in which that replica leads.',
  'fail-over': 'A new master takes over the sessions and locks that the database has.',
  'lock-delay': 'The time for which a lock stays closed after its holder’s session has ended without a release.',
  'sequencer, sequencers':
    'A lock’s name, mode and generation, which a holder passes to the resource as a fencing token.',
  'generation, lock generation': 'Counts how often a lock has gone from free to held.',
  'invalidation, invalidations':
    'The master’s order to drop a file from a cache. Caches are never updated, only emptied.',
  'handle, handles':
    'What a client gets when it opens a file: it names the file and its rights, and may subscribe to events.',
  'ACL, ACLs': 'Access control list: who may read a file, who may write and lock it, and who may change the ACL.',
  'ephemeral file, ephemeral files':
    'A file that is deleted when no client has it open. It shows that a client is alive.',
  TryAcquire: 'A request for a lock that fails instead of waiting.',
  CheckSequencer: 'Asks the master whether a lock is still held in the mode and generation of a sequencer.',
});

export const chubbyGlossary = defineStrings('chubbyGlossary', en);
