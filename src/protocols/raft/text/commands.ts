/** Raft's command language: the store's commands plus admin commands. */
import { storeWithMembers } from '#protocols/shared/client/text/members.ts';
import { withTraffic } from '#protocols/shared/client/text/workload.ts';

export const raftCommands = withTraffic(
  storeWithMembers(
    ['add', 'learner', 'remove', 'transfer', 'members'],
    ['add n4', 'learner n4', 'remove n2', 'members n1,n2,n3', 'transfer n2'],
  ),
);
