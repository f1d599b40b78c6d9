/**
 * Multi-Paxos as a protocol of the lab: servers after "Paxos Made Simple" (PMS), "Paxos Made Moderately Complex" (PMMC)
 * and "Paxos Made Live" (PML), and the clients that talk to them. The rules of the practical form, as comments name them:
 *
 * M1 after a random timeout without a leader a server prepares a larger ballot, from the first unknown slot on;
 * M2 a promise is for all slots at once, and reports all votes; M3 reported values are proposed again, gaps get no-ops,
 * and only then new commands follow; M4 nothing is accepted below the promise, and accepting is also a promise; M5 a
 * quorum in one ballot decides a slot; M6 slots are executed in order, each command once; M7 a server yields to a larger
 * ballot; M8 of the decided slots a server knows only those that it accepted in that ballot; M9 a command that lost its
 * slot is proposed in another; M10 a snapshot contains executed slots only, and a promise includes it; M11 reads need a
 * round or a lease.
 */
import type { Protocol } from '#model/protocol.ts';
import { clientCode } from '#protocols/client/node/client.ts';
import { keyValueSemantics } from '#protocols/client/node/service.ts';
import { commandReader } from '#protocols/client/text/reader.ts';
import { protocolOf } from '#protocols/kit/protocol.ts';
import { bootServer, stepServer } from './node/server.ts';
import { MULTI_PAXOS_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { multiPaxosCommands } from './text/commands.ts';
import { format } from './text/format.ts';
import { multiPaxosError } from './strings/errors.ts';

export const multiPaxos: Protocol<State, Message, Durable> = protocolOf({
  name: 'multi-paxos',
  settings: MULTI_PAXOS_SETTINGS,
  server: {
    boot: bootServer,
    step: stepServer,
    leads: ({ role, ballot }) => (role === 'leading' ? ballot : null),
  },
  client: clientCode({ ...commandReader(multiPaxosCommands), ...keyValueSemantics }),
  format,
  inputError: multiPaxosError,
});
