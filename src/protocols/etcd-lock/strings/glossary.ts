/** Glossary entries for etcd's lock. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/shared/kit/strings/glossary.ts';
import { lockGlossaryEnglish } from '#protocols/shared/locks/strings/glossary.ts';

const en = glossary({
  ...lockGlossaryEnglish,
  TTL: 'Time to live: how long a lease lasts after its latest keep-alive.',
  'keep-alive, keep-alives':
    'A client’s request to reset the TTL of its lease. It needs a log entry only if the lease has a checkpoint.',
  'session, sessions':
    'A client’s lease together with the keep-alives that renew it. It has the same number as the lease.',
  'revision, revisions': 'A single counter for the whole store. It increases with each log entry that changes a key.',
  'create revision':
    'The revision at which a key was created. It is both the key’s place in the queue and its fencing token.',
  'checkpoint, checkpoints': 'A log entry that records how long a lease has left. A new leader continues from it.',
  lessor: 'The part of a server that tracks lease deadlines. It is active only on the leader.',
  '[watch], watches': 'A client’s request to be notified when a key is deleted. The server keeps it in memory.',
  prefix: 'The common start of the names of all keys for one lock: x/ for the lock x.',
  'Txn, TxnResult':
    'A transaction and its result. It creates the client’s key if that is missing, and reports which key owns the lock.',
});

export const etcdGlossary = defineStrings('etcdGlossary', en);
