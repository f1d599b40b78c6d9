/** Converts the clients' history to the events that the history checkers take. */
import { items } from '#base/sequence.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { NodeId, OpId, Outcome, Plain } from '#model/protocol.ts';
import type { Spec } from '#model/spec.ts';
import type { History } from './history.ts';
import { concerns } from './monitor.ts';

/** A history event with its operation and its position in the run. */
export type ClientEvent = HistoryEvent & { readonly op: OpId; readonly client: NodeId; readonly seq: number };

/** `outcome` is null for the call. An operation for which this returns null is left out. */
type Describe = (command: Plain, outcome: Outcome | null, result: Plain) => Pick<HistoryEvent, 'f' | 'value'> | null;

const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

/** After a pending operation or an unknown outcome, a client continues as a new process. */
export function clientEvents({ operations }: History, describe: Describe): readonly ClientEvent[] {
  const events: (ClientEvent & { index: number })[] = [];
  const last = new Map<NodeId, { readonly process: OpId; readonly ended: number }>();
  for (const { op, client, command, invoked, returned } of items(operations)) {
    const asked = describe(command, null, null);
    if (asked === null) continue;
    const before = last.get(client);
    const process = before !== undefined && before.ended <= invoked.seq ? before.process : op;
    last.set(client, { process, ended: returned === null || returned.outcome === 'unknown' ? Infinity : returned.seq });
    events.push({ index: 0, process, type: 'invoke', op, client, seq: invoked.seq, ...asked });
    if (returned === null) continue;
    const { outcome, result, seq } = returned;
    events.push({ index: 0, process, type: TYPES[outcome], op, client, seq, ...describe(command, outcome, result)! });
  }
  for (const [index, event] of events.sort((a, b) => a.seq - b.seq).entries()) event.index = index;
  return events;
}

/** The events for `specModel`. `value` is the command in a call, and the result in a return. */
export function specEvents(spec: Spec, history: History): readonly ClientEvent[] {
  return clientEvents(history, (command, outcome, result) =>
    concerns(spec, command) ? { f: 'asks', value: outcome === null ? command : result } : null,
  );
}
