/** ZooKeeper's lock recipe on ZAB. This is the node code that the workers run. */
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import type { ZabMessage, ZabState } from '#protocols/zab/node/group.ts';
import { ruleOn } from '#protocols/zookeeper-lock/node/notes.ts';
import { ZAB_CORRECTIONS } from '#protocols/zab/node/group.ts';
import { withBoundedSteps } from '#protocols/shared/locks/node/step-limits.ts';
import { ZOOKEEPER_CORRECTIONS } from './node/corrections.ts';
import { library } from './node/library.ts';
import { server } from './node/server.ts';
import { PROTECTIONS, ZOOKEEPER_SETTINGS } from './node/settings.ts';
import type { ServerState, ZookeeperTypes } from './node/state.ts';
import { zookeeperLog } from './node/tree.ts';
import { zookeeperCommands } from './text/commands.ts';

const ofLog = zookeeperLog.connections!;

const service = lockProtocol<ZookeeperTypes>({
  name: 'zookeeper-lock',
  corrections: { ...ZAB_CORRECTIONS, ...ZOOKEEPER_CORRECTIONS },
  settings: [...ZOOKEEPER_SETTINGS, ...zookeeperLog.settings],
  protections: PROTECTIONS,
  commands: zookeeperCommands,
  server,
  library,
  connections: {
    ...ofLog,
    channel(message, sender) {
      if (message.type === 'Log')
        return ofLog.channel(message.message as ZabMessage, (sender as ServerState).log as ZabState);
      return message.type === 'WatchEvent' && !ruleOn(sender.env, 'event-before-news') ? 'datagram' : 'connection';
    },
    peers(state) {
      if (state.kind === 'client') return state.library.server === null ? [] : [state.library.server];
      return [...ofLog.peers(state.log as ZabState), ...Object.keys(state.local.connections)];
    },
  },
});

export const zookeeperLock = withBoundedSteps(service);
