/** The sharded store as a protocol of the lab: servers with a part in several Raft groups, and clients that know whom to ask. */
import type { Protocol } from '#model/protocol.ts';
import { commandReader } from '#protocols/client/text/reader.ts';
import { protocolOf } from '#protocols/kit/protocol.ts';
import { isLeader, statusOf } from './node/group-log.ts';
import { shardedClients } from './node/client.ts';
import { CONTROLLER } from './node/layout.ts';
import { bootServer, stepServer } from './node/server.ts';
import { SHARDED_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { shardedCommands } from './text/commands.ts';
import { inputError } from './strings/errors.ts';

export const sharded: Protocol<State, Message, Durable> = protocolOf({
  name: 'sharded',
  settings: SHARDED_SETTINGS,
  server: {
    boot: bootServer,
    step: stepServer,
    /** The leader of the controller, in its term: groups have terms of their own, which cannot be compared with each other. */
    leads({ groups }) {
      const replica = groups[CONTROLLER];
      return replica !== undefined && isLeader(replica) ? statusOf(replica).epoch : null;
    },
  },
  client: shardedClients(commandReader(shardedCommands)),
  /** Each disk would be several logs that must agree with those of other servers. */
  format() {
    throw inputError((strings) => strings.noDisks);
  },
});
