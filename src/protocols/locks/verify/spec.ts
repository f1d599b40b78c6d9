/** What clients are promised: a cycle appends its name to a list and returns what the list was, all at one moment. */
import type { Spec } from '#model/spec.ts';
import type { LockCommand } from '#protocols/locks/node/commands.ts';

type Lists = { readonly [lock: string]: string };

/** Taking and giving back a lock are no operations on the lists. */
export const cycleSpec: Spec = {
  initial: {},
  apply(state, command) {
    const { op, lock, value } = command as LockCommand;
    if (op !== 'cycle') return [state, null];
    const before = (state as Lists)[lock] ?? null;
    return [{ ...(state as Lists), [lock]: before === null ? value! : `${before} ${value}` }, before];
  },
  exported(command) {
    const { lock, value } = command as LockCommand;
    return { f: 'get-and-append', key: lock, value: value! };
  },
  touches: (command) => ((command as LockCommand).op === 'cycle' ? [(command as LockCommand).lock] : []),
};
