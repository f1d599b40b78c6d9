/**
 * Vitest loads this before every test file in Node. Most tests write only a key or two, so it gives every `KeyTable` its large
 * form from the first write on. Code that mistakes a table for an object then fails.
 */
import { setMaxSmallKeys } from '#base/key-table.ts';

setMaxSmallKeys(0);
