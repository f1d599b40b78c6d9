/** The checker that a protocol imports when it uses Multi-Paxos as its log. */
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { propertiesNamed, notesOfGroup, type GroupChecker } from '#protocols/shared/kit/verify/group.ts';
import type { MultiPaxosDisk, MultiPaxosMessage, MultiPaxosState } from '#protocols/multi-paxos/node/group.ts';
import { SERVER_NOTES } from '#protocols/multi-paxos/node/notes.ts';
import { multiPaxosDiskModel } from './disk-model.ts';
import { MULTI_PAXOS_PROPERTIES } from './properties.ts';
import { initial, observeSlots, type PaxosObserved } from './observer.ts';

export const multiPaxosGroupChecker: GroupChecker<MultiPaxosState, MultiPaxosMessage, MultiPaxosDisk, PaxosObserved> = {
  notes: notesOfGroup(SERVER_NOTES, [
    'claims-lead',
    'abandons',
    'tries-again',
    'proposes-elsewhere',
    'asks-new-members',
    'waits-for-members',
    'steps-down-removed',
    'reconfigures',
    'configuration-in-force',
    'reconfiguration-refused',
    'reconfiguration-outdated',
    'sends-new-members',
    'informs-members',
    'admin-repeated',
    'redirected',
    'already-asked',
    'session-opened',
    'session-evicted',
    'session-unknown',
    'duplicate-answered',
    'duplicate-skipped',
    'duplicate-executed',
    'read-waits-for-own-ballot',
    'read-round-began',
    'read-confirmed',
    'read-unconfirmed',
    'read-by-lease',
    'lease-expired',
    'read-local',
  ]),
  timers: ['election', 'heartbeat'],
  diskModel: multiPaxosDiskModel,
  epochOf: ({ seen, promised, ballot }) => roundOf(Math.max(seen, promised, ballot)),
  initial: (servers) => initial({ servers, config: {} }),
  observe: observeSlots,
  properties: propertiesNamed(MULTI_PAXOS_PROPERTIES, ['Agreement', 'LogAgreement', 'PrefixExec', 'CommittedOnQuorum']),
};
