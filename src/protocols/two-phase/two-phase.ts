/**
 * The two-phase commit protocol: one or more coordinators, participants that own keys, and clients that submit
 * transactions.
 */
import type { Protocol } from '#model/protocol.ts';
import { clientCode } from '#protocols/shared/client/node/client.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { transactionSemantics } from '#protocols/shared/transactions/node/service.ts';
import { TO_COORDINATOR, TRAFFIC } from './node/client.ts';
import { TWO_PHASE_CORRECTIONS } from './node/corrections.ts';
import { isOperation } from './node/operator.ts';
import { bootServer, stepServer } from './node/server.ts';
import { coordinates, TWO_PHASE_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { twoPhaseCommands } from './text/commands.ts';
import { format } from './text/format.ts';
import { inputError } from './strings/errors.ts';

export const twoPhase: Protocol<State, Message, Durable> = protocolOf({
  name: 'two-phase',
  takesSites: true,
  settings: TWO_PHASE_SETTINGS,
  corrections: TWO_PHASE_CORRECTIONS,
  server: {
    boot: bootServer,
    step: stepServer,
    leads: ({ env }) => (coordinates(env) ? 1 : null),
  },
  operates: isOperation,
  client: clientCode({
    ...commandReader(twoPhaseCommands),
    ...transactionSemantics,
    traffic: TRAFFIC,
    route: TO_COORDINATOR,
  }),
  addsClients: true,
  format,
  inputError,
});
