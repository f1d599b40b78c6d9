/** A write replaces only the versions that its client has read (Dynamo §4.4), so the client first reads any that it lacks. */
import { valueAt } from '#base/key-table.ts';
import { covers, join } from '#protocols/shared/conflicts/node/dvv.ts';
import { isWrite } from './node/commands.ts';
import { conflicts } from './node/settings.ts';
import type { RingClientState, ServerState } from './node/state.ts';

/** The read that must precede the client's next write of the key, if any. Saved runs depend on this decision. */
export function readBeforeWrite(key: string, client: unknown, servers: readonly unknown[]): string | null {
  const state = client as RingClientState | null | undefined;
  const pending = state?.current == null || conflicts(state.env) !== 'siblings' ? [] : [state.current, ...state.queue];
  const isWriting = pending.some(({ command }) => isWrite(command) && command.key === key);
  const seen = valueAt(state?.contexts, key)?.context ?? [];
  const isBehind = (servers as readonly ServerState[]).some(({ env, disk }) => {
    const item = valueAt(disk.store, key)?.item;
    return item != null && conflicts(env) === 'siblings' && !join(item).every((dot) => covers(seen, dot));
  });
  return isWriting || isBehind ? `get ${key}` : null;
}
