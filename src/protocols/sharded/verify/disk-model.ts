/** When the loss of a server's disk can matter: whenever it does in one of the server's Raft groups. */
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import type { Durable, Message } from '#protocols/sharded/node/state.ts';
import type { LogDiskModel } from '#protocols/shared/kit/verify/group.ts';

const raft = raftGroupChecker.diskModel;
const groupsOn = (disk: Durable) => (disk.kind === 'server' ? disk.groups : {});

/** A client or a state machine must keep these whatever the logs contain. */
const LOCAL_PROPERTIES: readonly string[] = [
  'MapForward',
  'ConfigsInOrder',
  'Balanced',
  'FewestMoves',
  'PreparedLocked',
];

export const shardedDiskModel: LogDiskModel<Message, Durable> = {
  isIndependent: ({ property }) => LOCAL_PROPERTIES.includes(property),
  electsSilently: true,
  hasRegained: (disk, lost) =>
    Object.entries(groupsOn(lost)).every(([group, then]) => {
      const now = groupsOn(disk)[group];
      return now !== undefined && raft.hasRegained!(now, then);
    }),
  spreadsLoss(message, disk, lost) {
    if (message.type !== 'Raft') return false;
    const [now, then] = [groupsOn(disk)[message.group], groupsOn(lost)[message.group]];
    return now === undefined || then === undefined ? undefined : raft.spreadsLoss!(message.message, now, then);
  },
};
