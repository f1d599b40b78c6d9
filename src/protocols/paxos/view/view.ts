/**
 * How Paxos is shown: roles, promises and votes beside a node, labels on messages, and nodes on the command line. The
 * texts come from a string table.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Field } from '#model/panels/panels.ts';
import type { NodeView, View } from '#model/view.ts';
import { ballotLabel, ballotText, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { withoutEmpty } from '#protocols/shared/kit/view/panels.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { serverNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { PaxosObserved } from '#protocols/paxos/verify/observer.ts';
import { rolesOf } from '#protocols/paxos/node/roles.ts';
import { booleanSetting } from '#protocols/paxos/node/settings.ts';
import { EMPTY_DISK, PHASE_TIMERS } from '#protocols/paxos/node/state.ts';
import type { Durable, Message, PaxosTimer, ServerDurable, ServerState, State } from '#protocols/paxos/node/state.ts';
import { paxosCommands } from '#protocols/paxos/text/commands.ts';
import type { PaxosStrings } from '#protocols/paxos/strings/en.ts';
import type { ViewStrings } from '#protocols/paxos/strings/en-view.ts';
import { paxosPanels } from './panels.ts';
import { toneOf } from './tone.ts';

export function paxosView(strings: PaxosStrings): View<State, Message, Durable, PaxosObserved> {
  const { view } = strings;
  return viewOf({
    strings,
    commands: paxosCommands,
    server: (record) =>
      serverNode(record, {
        role: view.down,
        epoch: ({ promised }) => promised,
        fields: (disk) => diskFields(disk, view),
        up: (state) => upView(state, view),
      }),
    message: (message) => messageView(message, strings),
    valueText: messageView.valueTextIn(strings.view),
    panels: (moment, observed) => paxosPanels(moment, observed, view).map((panel) => ({ ...panel, hasNoIds: true })),
  });
}

const messageView = messageViews<Message, ViewStrings>({
  commands: paxosCommands,
  looks: {
    Prepare: {},
    Promise: { kind: 'reply', answer: 'yes' },
    Accept: {},
    Accepted: { kind: 'reply', answer: 'yes' },
    Nack: { kind: 'reply', answer: 'no' },
    Chosen: {},
    Query: {},
    Heartbeat: { kind: 'heartbeat' },
  },
  fields: { ballot: ballotLabel, promised: ballotLabel, vBal: ballotLabel },
  // Paxos Made Simple writes a proposal's number as n, and its value as v.
  titleOf: (field) => ({ ballot: 'ballot (n)', value: 'value (v)' })[field] ?? field,
});

function upView(state: ServerState, strings: ViewStrings): NodeView {
  const { roles, promised, ballot, env, leaderId } = state;
  const own = rolesOf(roles, env.self);
  const epoch = own.acceptor ? promised : ballot;
  return {
    role: booleanSetting(env, 'distinguished') && leaderId === env.self ? strings.leader : strings.role(own),
    tone: toneOf(state),
    epoch: epoch === 0 ? null : epoch,
    timer: timerOf(state),
    fields: [...diskFields(state.disk, strings, own), ...memoryFields(state, strings)],
  };
}

/** The timer that determines what happens next. */
function timerOf({ phase, env, roles, leaderId, chosen }: ServerState): PaxosTimer | null {
  const timer = PHASE_TIMERS[phase];
  if (timer !== undefined) return timer;
  if (booleanSetting(env, 'distinguished') && roles.proposers.includes(env.self) && leaderId !== env.self)
    return 'election';
  return roles.learners.includes(env.self) && chosen === null ? 'query' : null;
}

/** Shows the fields of the server's roles; the roles of a server that is down are not known. */
function diskFields(
  disk: ServerDurable,
  strings: ViewStrings,
  roles = { acceptor: true, proposer: true },
): readonly Field[] {
  const { promised, vBal, vVal, round } = disk;
  return titled(strings.fields, 'disk', {
    ...(roles.acceptor ? { promised: ballotLabel(promised), vBal: ballotLabel(vBal), vVal: vVal ?? strings.none } : {}),
    ...(roles.proposer ? { round: String(round) } : {}),
  });
}

function memoryFields(state: ServerState, strings: ViewStrings): readonly Field[] {
  const { roles, env, chosen, accepted } = state;
  const { proposer, learner } = rolesOf(roles, env.self);
  const heard = accepted.map(({ value, ballot, from }) => `${value} @ ${ballotLabel(ballot)}: ${from.join(' ')}`);
  const known = chosen === null ? strings.none : `${chosen.value} @ ${ballotLabel(chosen.ballot)}`;
  return titled(strings.fields, 'memory', {
    ...(proposer ? proposerMemory(state, strings) : {}),
    ...(learner ? { accepted: heard.join(' · ') || strings.none } : {}),
    ...(proposer || learner ? { chosen: known } : {}),
  });
}

function proposerMemory(state: ServerState, { phases, none }: ViewStrings) {
  const { env, phase, ballot, value, promises, accepts, seen, tries, requests, leaderId } = state;
  const reports = promises.map(({ from, vBal, vVal }) =>
    vVal === null ? from : `${from} (${vVal} @ ${ballotLabel(vBal)})`,
  );
  const asked = requests.map(({ client, seq, command }) => `${client}.${seq} ${paxosCommands.print(command)}`);
  return withoutEmpty({
    phase: phases[phase],
    ballot: ballotLabel(ballot),
    value: value ?? none,
    promises: reports.join(', ') || none,
    accepts: accepts.join(', ') || none,
    seen: ballotLabel(seen),
    tries: tries === 0 ? '' : String(tries),
    requests: asked.join(', '),
    leaderId: booleanSetting(env, 'distinguished') ? (leaderId ?? none) : '',
  });
}

/** A server that is down is reported from its disk. Ballots are written as round.proposer, or null if there is none. */
export const paxosReport: ProtocolPlugin<State, Message, Durable, PaxosObserved>['report'] = (record, id) => {
  const client = clientReport(record, paxosCommands);
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  const { promised, vBal, vVal, round } = state ?? diskOf(record) ?? EMPTY_DISK;
  const disk = { promised: written(promised), vBal: written(vBal), vVal, round };
  if (state === null) return { status, role: 'down', ...disk };
  const { roles, phase, ballot, value, promises, accepts, leaderId, accepted, chosen } = state;
  const own = Object.entries(rolesOf(roles, id)).flatMap(([role, plays]) => (plays ? [role] : []));
  return {
    status,
    role: own.join(', ') || 'none',
    ...disk,
    phase,
    ballot: written(ballot),
    value,
    promises: Object.fromEntries(promises.map(({ from, ...vote }) => [from, { ...vote, vBal: written(vote.vBal) }])),
    accepts,
    leader: leaderId,
    accepted: accepted.map((heard) => ({ ...heard, ballot: written(heard.ballot) })),
    chosen: chosen === null ? null : { ...chosen, ballot: written(chosen.ballot) },
  };
};

function written(ballot: Ballot): string | null {
  return ballot === 0 ? null : ballotText(ballot);
}
