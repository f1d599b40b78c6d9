/**
 * The sharded store's protocol: servers that each belong to several Raft groups, and clients that route requests to
 * them.
 */
import type { Protocol } from '#model/protocol.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { RAFT_CORRECTIONS } from '#protocols/raft/node/group.ts';
import { isLeader, statusOf } from './node/group-log.ts';
import { shardedClients } from './node/client.ts';
import { SHARDED_CORRECTIONS } from './node/corrections.ts';
import { CONTROLLER } from './node/layout.ts';
import { bootServer, stepServer } from './node/server.ts';
import { SHARDED_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { shardedCommands } from './text/commands.ts';
import { inputError } from './strings/errors.ts';

export const sharded: Protocol<State, Message, Durable> = protocolOf({
  name: 'sharded',
  corrections: { ...RAFT_CORRECTIONS, ...SHARDED_CORRECTIONS },
  settings: SHARDED_SETTINGS,
  inputError,
  server: {
    boot: bootServer,
    step: stepServer,
    /** Reports only the controller's leader and term, because the terms of different groups are not comparable. */
    leads({ groups }) {
      const replica = groups[CONTROLLER];
      return replica !== undefined && isLeader(replica) ? statusOf(replica).epoch : null;
    },
  },
  client: shardedClients(commandReader(shardedCommands)),
  /**
   * Initial disks are not supported, because each would hold several logs that must agree with those of other servers.
   */
  format() {
    throw inputError((strings) => strings.noDisks);
  },
});
