/** The single-decree Paxos protocol: servers that follow "Paxos Made Simple", and their clients. */
import type { Protocol } from '#model/protocol.ts';
import { clientCode } from '#protocols/shared/client/node/client.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { paxosSemantics } from './node/commands.ts';
import { leads } from './node/leader.ts';
import { PAXOS_CORRECTIONS } from './node/corrections.ts';
import { bootServer, stepServer } from './node/server.ts';
import { PAXOS_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { paxosCommands } from './text/commands.ts';
import { format } from './text/format.ts';
import { paxosError } from './strings/errors.ts';

export const paxos: Protocol<State, Message, Durable> = protocolOf({
  name: 'paxos',
  takesSites: true,
  corrections: PAXOS_CORRECTIONS,
  settings: PAXOS_SETTINGS,
  server: { boot: bootServer, step: stepServer, leads: (state) => (leads(state) ? state.ballot : null) },
  client: clientCode({ ...commandReader(paxosCommands), ...paxosSemantics }),
  addsClients: true,
  format,
  inputError: paxosError,
});
