/** Reports a server or client for the command line and exports, using the field names in ZooKeeper's code. */
import { toObject } from '#base/key-table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { zabCommands } from '#protocols/zab/text/commands.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import { lastLogged } from '#protocols/zab/node/history.ts';
import { memoryOf, writtenOf } from '#protocols/zab/verify/records.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';
import { txnText } from '#protocols/zab/node/txn.ts';
import { NO_ZXID, zxidText } from '#protocols/zab/node/zxid.ts';

type Report = ProtocolPlugin<State, Message, Durable, ZabObserved>['report'];

/** For a server that is down, reports its disk. Only its snapshot is known to be committed. */
export const zabReport: Report = (record) => {
  const client = clientReport(record, zabCommands, (state) => ({ session: state?.session ?? null }));
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  const latest = state ?? writtenOf(record);
  if (latest === null)
    return {
      status,
      state: 'down',
      acceptedEpoch: 0,
      currentEpoch: 0,
      history: [],
      lastLogged: zxidText(NO_ZXID),
      lastCommitted: zxidText(NO_ZXID),
      stateMachine: {},
    };
  const { acceptedEpoch, currentEpoch, log, snapshot } = latest;
  return {
    status,
    state: state?.role ?? 'down',
    zabState: state?.phase ?? null,
    acceptedEpoch,
    currentEpoch,
    history: log.txns.map((txn) => ({ zxid: zxidText(txn.zxid), txn: txnText(txn) })),
    snapshot: snapshot.zxid === NO_ZXID ? null : zxidText(snapshot.zxid),
    lastLogged: zxidText(lastLogged(latest)),
    lastProcessed: state === null ? null : zxidText(state.lastProcessed),
    lastCommitted: zxidText(state?.lastCommitted ?? snapshot.zxid),
    logicalclock: state?.round ?? null,
    vote: state === null ? null : { ...state.vote, zxid: zxidText(state.vote.zxid) },
    leader: state?.role === 'LEADING' ? state.env.self : (state?.following?.leader ?? null),
    stateMachine: toObject((state ?? snapshot).machine.store),
  };
};
