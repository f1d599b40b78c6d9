/**
 * The Multi-Paxos protocol: servers that follow "Paxos Made Simple" (PMS), "Paxos Made Moderately Complex" (PMMC) and
 * "Paxos Made Live" (PML), and their clients. Comments refer to these rules by number:
 *
 * - M1: After a random timeout without a leader, a server prepares a higher ballot from its first unknown slot.
 * - M2: A promise covers all slots and reports all votes.
 * - M3: Reported values are proposed again and gaps are filled with no-ops, before any new commands.
 * - M4: Nothing below the promise is accepted, and accepting a ballot also promises it.
 * - M5: A slot is decided by a quorum in one ballot.
 * - M6: Slots are executed in order, and each command only once.
 * - M7: A server yields to a higher ballot, and a leader steps down if one of its proposals may have lost.
 * - M8: A server knows the value of a decided slot only if it accepted it in the deciding ballot.
 * - M9: A command that loses its slot is proposed in another.
 * - M10: A snapshot covers only executed slots, and a promise includes it.
 * - M11: Reads need a heartbeat round or a lease.
 */
import type { Protocol } from '#model/protocol.ts';
import { clientCode } from '#protocols/shared/client/node/client.ts';
import { keyValueSemantics } from '#protocols/shared/client/node/service.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { bootServer, stepServer } from './node/server.ts';
import { MULTI_PAXOS_SETTINGS } from './node/settings.ts';
import type { Durable, Message, State } from './node/state.ts';
import { multiPaxosCommands } from './text/commands.ts';
import { format } from './text/format.ts';
import { multiPaxosError } from './strings/errors.ts';
import { MULTI_PAXOS_CORRECTIONS } from './node/corrections.ts';

export const multiPaxos: Protocol<State, Message, Durable> = protocolOf({
  name: 'multi-paxos',
  takesSites: true,
  corrections: MULTI_PAXOS_CORRECTIONS,
  settings: MULTI_PAXOS_SETTINGS,
  server: {
    boot: bootServer,
    step: stepServer,
    leads: ({ role, ballot }) => (role === 'leading' ? ballot : null),
  },
  client: clientCode({ ...commandReader(multiPaxosCommands), ...keyValueSemantics }),
  addsClients: true,
  format,
  inputError: multiPaxosError,
});
