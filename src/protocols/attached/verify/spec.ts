/** lin-kv as the monitor checks it, and the operations of all workloads in an exported history. */
import { canonical } from '#base/fingerprint.ts';
import { getOwn } from '#base/own.ts';
import type { ExportedOperation, Spec } from '#model/spec.ts';
import type { Outcome, Plain } from '#model/protocol.ts';
import type { Body } from '#protocols/attached/node/json.ts';
import { addedBy, formOf, isRead, type Request } from '#protocols/attached/node/requests.ts';
import type { WorkloadName } from '#protocols/attached/node/state.ts';

/** Registers by key; a missing one is null. */
export const registers: Spec = {
  initial: {},
  apply(state, command) {
    const { type, key, value = null, from, to = null, create_if_not_exists: creates } = (command as Request).body;
    const current = getOwn(state as Body, canonical(key)) ?? null;
    const holding = (next: Plain) =>
      canonical(next) === canonical(current) ? state : { ...(state as Body), [canonical(key)]: next };
    if (type === 'read') return [state, current];
    if (type === 'write') return [holding(value), null];
    const matches = canonical(current) === canonical(from) || (current === null && creates === true);
    return [matches ? holding(to) : state, matches];
  },
  reads: (command) => isRead((command as Request).body),
  isHidden: true,
  touches(command) {
    const { body } = command as Request;
    return formOf('lin-kv', body) === undefined ? [] : [canonical(body['key'])];
  },
};

/**
 * In Jepsen's words. A `cas` that failed has seen another value there, so one that was refused for another reason is left
 * out, as are requests that the workload does not have.
 */
export function exportedOperation(
  workload: WorkloadName,
  { body }: Request,
  outcome: Outcome | null,
  result: Plain,
): ExportedOperation | null {
  if (formOf(workload, body) === undefined) return null;
  const { type, key, from = null, to = null } = body;
  const f = type as string;
  const about = key === undefined ? { f } : { f, key };
  if (f === 'cas') return outcome === 'fail' ? null : { ...about, value: [from, to], hasFailed: result === false };
  const asked = body['txn'] ?? body['value'] ?? body['delta'] ?? body['echo'] ?? body['offsets'] ?? body['keys'];
  const value = asked ?? addedBy(body);
  if (outcome !== 'ok') return { ...about, value };
  if (f === 'send') return { ...about, value: [result, value] };
  return { ...about, value: isRead(body) ? result : (result ?? value) };
}
