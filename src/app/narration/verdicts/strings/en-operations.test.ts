import { expect, test } from 'vitest';
import { operationStrings, type NamedOperation } from './en-operations.ts';

const COMMANDS: { readonly [op: string]: string } = {
  'c1.1': 'put x 1',
  'c1.2': 'put x 1; put y 2',
  'c1.3': 'add cart milk',
  'c2.1': 'get x',
  'c2.2': 'cas x 1 2',
};

const find = (op: string): NamedOperation | null =>
  op in COMMANDS ? { client: op.split('.')[0]!, command: COMMANDS[op]! } : null;

test.each([
  [
    'The read c2.1 of x began after c1.1 (“1”) was acknowledged.',
    'c2’s read of x began after c1’s write x = 1 was acknowledged.',
  ],
  ['When the client sent c2.1, 1.2 was committed.', 'When c2 sent its read of x, 1.2 was committed.'],
  ['n1 acknowledged “put x 1” (c1.1), but lost it.', 'n1 acknowledged c1’s write x = 1, but lost it.'],
  ['n3 no longer has version c1.1 of x.', 'n3 no longer has the version x = 1.'],
  ['Read c2.1 returned no value.', 'c2’s read of x returned no value.'],
  ['n2 has c1.1-beta and db.c1.1.', 'n2 has c1.1-beta and db.c1.1.'],
  ['n2 has aborted c1.2.', 'n2 has aborted c1’s transaction.'],
  ['Operation c2.2 succeeded.', 'c2’s “cas x 1 2” succeeded.'],
  ['n3 learns “put x stale” for slot 3.', 'n3 learns “x = stale” for slot 3.'],
  ['n1 begins c1.2/2 and c9.1.', 'n1 begins c1’s transaction and c9.1.'],
  ['n1 has c1.3 (add cart milk).', 'n1 has c1’s “add cart milk”.'],
  ['c2.1 returns “c1.1”, but y = c1.2.', 'c2’s read of x returns “c1.1”, but y = c1.2.'],
])('“%s” is shown as “%s”', (text, shown) => {
  expect(operationStrings.en.named(text, find)).toBe(shown);
});
