/** Consul's sessions and locks on Raft. This is the node code that the workers run. */
import { leaderConnections } from '#protocols/shared/locks/node/leader-client.ts';
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import { RAFT_CORRECTIONS } from '#protocols/raft/node/group.ts';
import { withBoundedSteps } from '#protocols/shared/locks/node/step-limits.ts';
import { CONSUL_CORRECTIONS } from './node/corrections.ts';
import { library } from './node/library.ts';
import { server } from './node/server.ts';
import { CONSUL_SETTINGS, PROTECTIONS, readsFail } from './node/settings.ts';
import type { ConsulTypes } from './node/state.ts';
import { consulLog } from './node/store.ts';
import { consulCommands } from './text/commands.ts';

const service = lockProtocol<ConsulTypes>({
  name: 'consul-lock',
  corrections: { ...RAFT_CORRECTIONS, ...CONSUL_CORRECTIONS },
  settings: [...CONSUL_SETTINGS, ...consulLog.settings],
  protections: PROTECTIONS,
  commands: consulCommands,
  server,
  library,
  connections: leaderConnections<ConsulTypes['server']>(readsFail, ({ local }) => [
    ...new Set(Object.values(local.forwarded).map(({ leader }) => leader)),
  ]),
});

export const consulLock = withBoundedSteps(service);
