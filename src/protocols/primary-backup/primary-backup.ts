/** Primary-backup replication of the key-value store, with its clients. */
import type { Protocol } from '#model/protocol.ts';
import { errorSentence } from '#model/sentence.ts';
import { keyValueStore, keyValueText, type KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import { keyValueSemantics } from '#protocols/shared/client/node/service.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { driverCode, peersOfClient } from './node/client.ts';
import type { OperatorCommand } from './node/commands.ts';
import type { Message } from './node/messages.ts';
import { operate } from './node/operator.ts';
import { policyOf } from './node/presets.ts';
import {
  bootServer,
  channelOf,
  conclude,
  hasSilentCuts,
  peersOfServer,
  stepServer,
  type ServerStep,
} from './node/server.ts';
import { SETTINGS } from './node/settings.ts';
import type { Durable, ServerDurable, ServerState, State } from './node/state.ts';
import { ServerTurn, type Host } from './node/turn.ts';
import { primaryBackupError } from './strings/errors.ts';
import { checkClientCommand, primaryBackupCommands } from './text/commands.ts';
import { isOperatorText, parseOperatorCommand } from './text/operator.ts';
import { UNMODELLED } from './text/unmodelled.ts';
import { PRIMARY_BACKUP_CORRECTIONS } from './node/corrections.ts';

const STANDALONE: Host = {
  application: { ...keyValueStore, text: keyValueText } as Host['application'],
  conflict: (a, b) => (a as KeyValueCommand).key === (b as KeyValueCommand).key,
  policy: policyOf,
  changes: null,
};

function stepOperator(state: ServerState, text: string, clock: number): ServerStep {
  const turn = new ServerTurn(state, clock, STANDALONE);
  let command: OperatorCommand;
  try {
    command = parseOperatorCommand(text, state.env);
  } catch (error) {
    turn.note('command-invalid', { command: text, why: errorSentence(error) });
    return turn.end();
  }
  operate(turn, command, text);
  return conclude(turn, state);
}

export const primaryBackup: Protocol<State, Message, Durable> = protocolOf({
  name: 'primary-backup',
  corrections: PRIMARY_BACKUP_CORRECTIONS,
  settings: SETTINGS,
  addsClients: true,
  usesRestartId: true,
  backgroundTimers: ['fsync'],
  unmodelled: UNMODELLED,
  server: {
    boot: (env, disk: ServerDurable | null, clock) => bootServer(env, disk, clock, STANDALONE),
    step: (state: ServerState, input) =>
      input.type === 'request' ? stepOperator(state, input.command, input.clock) : stepServer(state, input, STANDALONE),
    leads: ({ role, epoch }) => (role === 'primary' ? epoch : null),
  },
  client: driverCode({ ...commandReader(primaryBackupCommands), ...keyValueSemantics }, checkClientCommand),
  operates: isOperatorText,
  checkOperation: parseOperatorCommand,
  checkCommand: checkClientCommand,
  connections: {
    channel: channelOf,
    peers: (state) => (state.kind === 'server' ? peersOfServer(state) : peersOfClient(state)),
    silentCuts: hasSilentCuts,
  },
  format(): ServerDurable {
    throw primaryBackupError((strings) => strings.noDisks);
  },
  inputError: primaryBackupError,
});
