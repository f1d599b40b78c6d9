/** Paxos on the stage: what each server proposes, has voted for, and knows to be chosen. */
import { items } from '#base/sequence.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Counter, Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Moment } from '#model/world.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { isClientAnswer, isClientCall, type ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, type OperationLabels } from '#protocols/shared/client/view/stage.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, labelFor, notesBy, orPlaceholder } from '#protocols/shared/kit/view/stage.ts';
import { isPaxosCommand } from '#protocols/paxos/node/commands.ts';
import { leads } from '#protocols/paxos/node/leader.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import { rolesOf } from '#protocols/paxos/node/roles.ts';
import { ruleOn } from '#protocols/paxos/node/rules.ts';
import type { Durable, Message, ServerState, State } from '#protocols/paxos/node/state.ts';
import { paxosStageStrings } from '#protocols/paxos/strings/stage.ts';
import { paxosCommands } from '#protocols/paxos/text/commands.ts';
import { firstChoices, recordOf, type BallotRecord, type PaxosObserved } from '#protocols/paxos/verify/observer.ts';
import { toneOf } from './tone.ts';

type Strings = typeof paxosStageStrings.en;

export const paxosStageView = defineStageView<State, Message, Durable, PaxosObserved>((words, language) => {
  const strings = paxosStageStrings[language];
  const operations: OperationLabels = {
    request(command) {
      if (!isPaxosCommand(command)) return { text: paxosCommands.print(command) };
      return command.op === 'read' ? { text: strings.read } : labelFor(strings.propose(command.value), command.value);
    },
    result: (_, value) =>
      typeof value === 'string' ? labelFor(strings.got(value), value) : { text: strings.gotNothing },
  };
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record) {
      const state = memoryOf(record);
      if (state !== null) return summaryOf(state, strings);
      return { values: orPlaceholder(shown(strings.voted, diskOf(record)?.vVal ?? null, 'pending'), strings.noVote) };
    },
    note(node, recent, observed) {
      const state = memoryOf(recent[0]!.world.nodes[node]);
      if (state === null) return undefined;
      return noteOf(state, observed, strings) ?? (hasLearnedByQuery(state, recent) ? strings.queried : undefined);
    },
    decision(fact, observed, before) {
      // A value is chosen at the vote that completes a quorum, before any server knows it.
      const known = firstChoices(before).map(({ chosen }) => chosen);
      const value = firstChoices(observed).find(({ chosen }) => !known.includes(chosen))?.chosen;
      if (value != null) return { kind: 'chosen', value };
      return fact && { kind: 'learned', value: String(fact.value) };
    },
    message: (message) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageLabel(words, operations, message)
        : messageLabel(message, words, strings),
  };
});

function shown(say: (value: string) => string, value: string | null, state: ShownValue['state']): ShownValue[] {
  return value === null ? [] : [{ ...labelFor(say(value), value), state }];
}

function summaryOf(state: ServerState, strings: Strings): NodeSummary {
  const { roles, env, phase, value, vVal, chosen, promised, ballot } = state;
  const { proposer, acceptor, learner } = rolesOf(roles, env.self);
  const proposes = (phase !== 'idle' && phase !== 'done') || ballot > 0 || leads(state);
  // A server with several roles is a proposer once it has started a ballot, as in the table of acceptors.
  const role = proposes ? 'proposer' : acceptor ? 'acceptor' : proposer ? 'proposer' : learner ? 'learner' : null;
  const isAsking = phase === 'prepare' || phase === 'accept';
  const promise = acceptor && promised > 0 ? strings.promised(ballotLabel(promised)) : '';
  const majority = Math.floor(roles.acceptors.length / 2) + 1;
  const counter = counterOf(state);
  const values = [
    ...shown(strings.proposes, phase === 'accept' && value !== vVal ? value : null, 'plain'),
    ...shown(strings.voted, vVal === chosen?.value ? null : vVal, 'pending'),
    ...shown(strings.chosen, chosen?.value ?? null, 'settled'),
  ];
  return {
    role: role === null ? '' : strings.roles[role],
    values: orPlaceholder(values, acceptor ? strings.noVote : strings.noValue),
    // The colour is that of the promise, so a proposer that has promised a higher ballot says so.
    detail: isAsking && ballot >= promised ? strings.ballot(ballotLabel(ballot)) : promise,
    note: phase === 'backoff' ? strings.backsOff : '',
    ...(isAsking && toneOf(state) !== 'leading' && { isInCharge: ballot >= promised }),
    ...(roles.phase1 === majority && roles.phase2 === majority && { voters: roles.acceptors }),
    ...(counter !== null && { counter }),
  };
}

/** Names what the table of acceptors cannot show: a forgotten or stale promise, an ignored vote, or earlier back-offs. */
function noteOf(state: ServerState, observed: PaxosObserved, strings: Strings): string | undefined {
  const { env, phase, promised, ballot, promises, tries, vBal, vVal } = state;
  const forgotten = items(observed.ballots).findLast(
    (record) => record.ballot > promised && hasPromised(env.self, record),
  );
  if (forgotten !== undefined) return strings.forgot(ballotLabel(forgotten.ballot));
  const lastVote = items(observed.ballots).findLast(({ votes }) => votes.some(({ node }) => node === env.self));
  if (lastVote !== undefined && vVal !== null && vBal < lastVote.ballot && !ruleOn(env, 'accept-raises-promise'))
    return strings.ignoredVote(ballotLabel(lastVote.ballot));
  if (phase !== 'prepare' && phase !== 'accept') return undefined;
  const stale = promises.find(({ from }) => !hasPromised(from, recordOf(observed, ballot)));
  if (stale !== undefined) return strings.stalePromise(stale.from);
  return tries > 0 && ruleOn(env, 'back-off') ? strings.backedOff(tries) : undefined;
}

/** Whether the vote from which a server learned the value was a response to its query. */
function hasLearnedByQuery({ env, chosen }: ServerState, recent: readonly Moment<State, Message, Durable>[]): boolean {
  const learned = notesBy<NoteParams>(env.self, recent).find((one) => one.note === 'learned')?.with;
  if (chosen === null || learned === undefined) return false;
  const at = recent.findIndex(({ world }) => memoryOf(world.nodes[env.self])?.chosen == null);
  return notesBy<NoteParams>(learned.from, at < 0 ? [] : recent.slice(at)).some(
    (one) => one.note === 'answers-query' && one.with.from === env.self && one.with.ballot === learned.ballot,
  );
}

function hasPromised(acceptor: NodeId, record: BallotRecord | null): boolean {
  return record?.promises.some(({ node }) => node === acceptor) === true;
}

/** Grid quorums are not a matter of numbers, so they have no counter. */
function counterOf({ roles, phase, promises, accepts }: ServerState): Counter | null {
  const need = phase === 'prepare' ? roles.phase1 : phase === 'accept' ? roles.phase2 : null;
  if (typeof need !== 'number') return null;
  const size = { need, of: roles.acceptors.length };
  return phase === 'prepare'
    ? { ...size, unit: 'promise', nodes: promises.map(({ from }) => from) }
    : { ...size, unit: 'reply', nodes: accepts };
}

function messageLabel(
  message: Exclude<Message, ClientMessage>,
  words: SharedStageStrings,
  strings: Strings,
): Label | null {
  switch (message.type) {
    case 'Prepare':
      return { text: strings.ballot(ballotLabel(message.ballot)) };
    case 'Promise':
      return message.vVal === null
        ? { text: strings.ballot(ballotLabel(message.ballot)) }
        : labelFor(strings.promiseWithVote(message.vVal), message.vVal);
    case 'Accept':
    case 'Accepted':
    case 'Chosen':
      return labelFor(message.value, message.value);
    case 'Nack':
      return { text: words.refused };
    case 'Query':
      return { text: strings.query };
    case 'Heartbeat':
      return null;
  }
}
