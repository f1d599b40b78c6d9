/** echo and unique-ids: a reply is wrong as soon as it comes. */
import { canonical } from '#base/fingerprint.ts';
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import type { Call, WorkloadChecker } from './calls.ts';

export const echoChecker: WorkloadChecker<null> = {
  initial: null,
  begin: () => null,
  end(_, { op, server, body }, { outcome, result }, report) {
    if (outcome === 'ok' && canonical(result) !== canonical(body['echo']))
      report('EchoMatches', { op, server, sent: body['echo']!, returned: result });
    return null;
  },
};

/** Who got each id. */
export const idChecker: WorkloadChecker<PersistentMap<Call>> = {
  initial: EMPTY_MAP,
  begin: (ids) => ids,
  end(ids, call, { outcome, result: id }, report) {
    if (outcome !== 'ok') return ids;
    const first = lookUp(ids, canonical(id));
    if (first === undefined) return withEntry(ids, canonical(id), call);
    report('UniqueIds', { op: call.op, server: call.server, id, first: first.op, firstServer: first.server });
    return ids;
  },
};
