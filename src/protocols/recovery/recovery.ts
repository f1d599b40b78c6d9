/** Backups and point-in-time recovery: a primary, a replica, an archive and spare servers. */
import type { Protocol } from '#model/protocol.ts';
import { clientCode } from '#protocols/shared/client/node/client.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { isOperation } from './node/commands.ts';
import { RECOVERY_CORRECTIONS } from './node/corrections.ts';
import { isRead, workloadQuery } from './node/queries.ts';
import { bootServer, stepServer } from './node/server.ts';
import { RECOVERY_SETTINGS, UNMODELLED } from './node/settings.ts';
import type { Durable, Message, ServerDurable, State } from './node/state.ts';
import { timelineOf } from './node/wal.ts';
import { inputError } from './strings/errors.ts';
import { checkOperation, recoveryCommands } from './text/commands.ts';

export const recovery: Protocol<State, Message, Durable> = protocolOf({
  name: 'recovery',
  settings: RECOVERY_SETTINGS,
  corrections: RECOVERY_CORRECTIONS,
  usesRestartId: true,
  unmodelled: UNMODELLED,
  server: {
    boot: bootServer,
    step: stepServer,
    leads: ({ role, db }) => (role === 'primary' ? timelineOf(db.history) : null),
  },
  operates: isOperation,
  checkOperation,
  client: clientCode({
    ...commandReader(recoveryCommands),
    effect: (command) => (isRead(command) ? 'none' : 'changes'),
    workload: workloadQuery,
  }),
  format(): ServerDurable {
    throw inputError((strings) => strings.noDisks);
  },
});
