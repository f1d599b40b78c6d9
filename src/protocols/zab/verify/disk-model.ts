/** When the loss of a ZAB server's disk can matter. A server that restarts joins an election at once, so any message counts. */
import { contradictsLog } from '#protocols/shared/client/verify/reference-store.ts';
import type { LogDiskModel } from '#protocols/shared/kit/verify/group.ts';
import { lastLogged } from '#protocols/zab/node/history.ts';
import type { Durable, Message } from '#protocols/zab/node/state.ts';

export const zabDiskModel: LogDiskModel<Message, Durable> = {
  // A server must get these right with any disk, and values are compared only while all servers share one history.
  isIndependent: (failure) => ['MessageOnDisk', 'LeaderNewest'].includes(failure.property) || contradictsLog(failure),
  hasRegained(disk, lost) {
    if (disk.kind !== 'server' || lost.kind !== 'server') return undefined;
    const hasEpochs = disk.acceptedEpoch >= lost.acceptedEpoch && disk.currentEpoch >= lost.currentEpoch;
    return hasEpochs && lastLogged(disk) >= lastLogged(lost);
  },
};
