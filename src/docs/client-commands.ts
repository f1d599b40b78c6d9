/** Generates the table that explains a subject's example commands. */
import { fail } from '#base/assert.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { CommandLanguage } from '#model/spec.ts';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { code, type Row } from './markdown.ts';

/** The Request dialog explains the examples of the core subjects. Only the manual explains the others. */
const MEANINGS: { readonly [example: string]: string } = {
  'traffic 120ms': 'Sends a request every 120 ms, as the *Traffic* button does',
  'traffic off': 'Stops the traffic',
  'put a 1': 'Writes a = 1',
  'get a': 'Reads a',
  'append a 2': 'Appends 2 to the value of a',
  'cas a 1 2': 'Writes a = 2, but only if a is 1',
  'delete a': 'Deletes a',
  count: 'Counts the rows',
  'delete-all': 'Deletes all rows',
  'transfer a b 5': 'Moves 5 from a to b',
  'put a 1; put b 2': 'Writes both values or neither',
  'get a; get b': 'Reads two keys in one transaction',
  'join g3': 'Adds the group g3 to the cluster',
  'leave g1': 'Removes the group g1, whose shards move to the other groups',
  'move 7 g2': 'Moves shard 7 to the group g2',
  'split 3 m': 'Splits range 3, so that the keys from m onwards become a new range',
  'merge 3': 'Merges range 3 with the one after it',
  query: 'Reads the current assignment of shards to groups',
  'increment tickets': 'Adds 1 to the counter `tickets`',
  'decrement tickets': 'Subtracts 1 from that counter',
  'add cart milk': 'Adds `milk` to the set `cart`',
  'remove cart milk': 'Removes it from that set',
  'get /': 'Sends one GET request for `/`',
  'get /cart': 'Sends one GET request for `/cart`',
  'post /cart': 'Sends one POST request for `/cart`',
  'load 60/s': 'Sends 60 requests per second, without waiting for responses',
  'burst 200/s for 1s': 'Sends a burst of 200 requests per second that lasts one second',
  'users 10 think 1s':
    'Starts 10 users, each of whom waits for a response and thinks for a second before the next request',
  'load off': 'Stops the load',
  'upload v1 sample 1': 'Stores 2,000 pseudo-random bytes as the file v1',
  'upload v2 sample 1 insert 100': 'Stores the same bytes as v2, with one more inserted at offset 100',
  'upload note text Hello, world': 'Stores a text as the file `note`',
  'upload a md5-a': 'Stores one of two texts that have the same MD5',
  'upload b md5-b': 'Stores the other one',
  'read v1': 'Reads the file v1',
  'read v2': 'Reads the file v2',
  'delete v1': 'Deletes the file v1',
  'cycle x': 'Locks x, updates the data that it protects, and unlocks it',
  'cycle y': 'Locks y, updates the data that it protects, and unlocks it',
  'lock x': 'Acquires an exclusive lock',
  'rlock x': 'Acquires a shared lock, or an exclusive one if the service has no shared locks',
  'unlock x': 'Releases the lock',
  'lock x blue': 'Acquires the lock, and gives its key the value `blue`',
  'lock x try': 'Acquires the lock, or fails if it is held or in its lock-delay',
  'lock x 200ms': 'Acquires the lock with a lock-delay of 200 ms',
  'set x 1': 'Writes 1 to the file x',
  'sequencer x': 'Returns the name, mode and generation of a lock that the client holds',
  'check x 1': 'Asks whether x is held in generation 1',
  'open x events': 'Opens the file x, and subscribes to its events',
  'open e ephemeral': 'Creates a file that is deleted when no client has it open or locked',
  'open / events': 'Subscribes to files that are added, changed or removed',
  'close x': 'Closes the client’s handle on x',
  'acl x write c1': 'Allows only c1 to write, lock or delete x',
  'elect x': 'Joins the election x as a candidate',
  'leader x': 'Asks the client’s own server, which may be behind, who leads x',
  'await-leader x': 'Waits until x has a leader',
  'revoke x': 'Asks the holders of x to release it',
  'evict x 0': 'Deletes the first node in the queue of x, if it has version 0',
  'use-session 1': 'Reconnects with the session id 1',
  'new-session 2000ms': 'Abandons the client’s session, and asks for a new one with that timeout',
  ...dialogStrings[FIXED_LANGUAGE].request.meanings,
};

export function clientCommandRows({ examples, hasTraffic }: CommandLanguage): readonly Row[] {
  return [...examples, ...(hasTraffic ? ['traffic 120ms', 'traffic off'] : [])].map((example) => [
    code(example),
    MEANINGS[example] ?? fail(`explain the command '${example}' in src/docs/client-commands.ts`),
  ]);
}
