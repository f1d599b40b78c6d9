/** Terms on the labels of etcd's lock, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';
import { lockGlossaryEnglish } from '#protocols/locks/strings/glossary.ts';

const en = glossary({
  ...lockGlossaryEnglish,
  TTL: 'Time to live: how long a lease lasts after its latest keep-alive.',
  'keep-alive, keep-alives':
    'A client’s request to begin the TTL of its lease anew. It needs an entry of the log only if the lease has a checkpoint.',
  'session, sessions':
    'A client’s lease together with the keep-alives that it sends for it. It has the lease’s number.',
  'revision, revisions': 'One counter for the whole store. It rises with each entry of the log that changes a key.',
  'create revision': 'The revision at which a key was created: its place in the queue, and its fencing token.',
  'checkpoint, checkpoints': 'An entry of the log that says how long a lease has left. A new leader goes on from it.',
  lessor: 'The part of a server that keeps the deadlines of leases. It does so on the leader only.',
  'watch, watches': 'A client’s request to be told when a key is deleted. The server keeps it in memory.',
  prefix: 'The beginning that the names of all keys of one lock share: x/ for the lock x.',
});

export const etcdGlossary = defineStrings('etcdGlossary', en);
