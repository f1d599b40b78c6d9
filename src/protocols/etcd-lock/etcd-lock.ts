/** etcd's leases and mutex on Raft. This is the node code that the workers run. */
import { leaderConnections } from '#protocols/shared/locks/node/leader-client.ts';
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import { RAFT_CORRECTIONS } from '#protocols/raft/node/group.ts';
import { withBoundedSteps } from '#protocols/shared/locks/node/step-limits.ts';
import { ETCD_CORRECTIONS } from './node/corrections.ts';
import { connects, library } from './node/mutex.ts';
import { server } from './node/server.ts';
import { ETCD_SETTINGS, PROTECTIONS } from './node/settings.ts';
import type { EtcdTypes } from './node/state.ts';
import { etcdLog } from './node/store.ts';
import { etcdCommands } from './text/commands.ts';

const service = lockProtocol<EtcdTypes>({
  name: 'etcd-lock',
  corrections: { ...RAFT_CORRECTIONS, ...ETCD_CORRECTIONS },
  settings: [...ETCD_SETTINGS, ...etcdLog.settings],
  protections: PROTECTIONS,
  commands: etcdCommands,
  server,
  library,
  connections: leaderConnections<EtcdTypes['server']>(connects),
});

export const etcdLock = withBoundedSteps(service);
