/** A server's starting disk as a scenario describes it: `{ store: { x: '10' } }`. */
import { tableOf } from '#base/key-table.ts';
import type { Env, Plain } from '#model/protocol.ts';
import { NEW_DISK, type ServerDurable } from '#protocols/two-phase/node/state.ts';
import { storeOn } from '#protocols/shared/kit/text/disk-contents.ts';
import { inputError } from '#protocols/two-phase/strings/errors.ts';

/** Throws a TextError that says what is wrong with the disk. */
export function format(disk: Plain, _env: Env): ServerDurable {
  return { ...NEW_DISK, store: tableOf(Object.fromEntries(storeOn(disk, inputError))) };
}
