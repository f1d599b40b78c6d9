/** Raft on the stage: each server's term and store, and the votes, copies or replies that it is counting. */
import { toObject } from '#base/key-table.ts';
import type { NodeSummary } from '#model/stage-view.ts';
import type { Plain } from '#model/protocol.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import { defineStageView, replicaValues } from '#protocols/shared/kit/view/stage.ts';
import { matchOf } from '#protocols/raft/node/commit.ts';
import { membersOf, votersOf } from '#protocols/raft/node/configuration.ts';
import type { Durable, Message, ServerState, State } from '#protocols/raft/node/state.ts';
import { raftStageStrings } from '#protocols/raft/strings/stage.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf, writtenOf } from '#protocols/raft/verify/records.ts';
import { isForBeginners, plainSummary } from './plain.ts';
import { entryLabel, raftMessageLabel } from './stage-messages.ts';
import { noteOf } from './stage-notes.ts';
import { awaitedIndex, readTally, tallyIn } from './tally.ts';

export const raftStageView = defineStageView<State, Message, Durable, RaftObserved>((words, language) => {
  const operations = keyValueOperations(words, raftCommands);
  const strings = raftStageStrings[language];
  const labelOf = (command: Plain) => changeLabel(words, command);
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record, node, { configs }, topics) {
      const state = memoryOf(record);
      const latest = state ?? writtenOf(record);
      if (latest === null) return { values: replicaValues(words, {}, []) };
      const { log, snapshot } = latest;
      const applied = state?.lastApplied ?? snapshot.lastIndex;
      const unapplied = log.entries.filter(({ index }) => index > applied);
      const labels = unapplied.map((entry) => entryLabel(words, entry, labelOf));
      const values = replicaValues(words, toObject((state ?? snapshot).machine.store), labels);
      if (state === null) return { values };
      if (isForBeginners(topics))
        return plainSummary({ values, showsTimer: true, ...quorumOf(state) }, state, strings.confirmed);
      // A removed server may never receive the entry that removes it.
      const memberships = configs.map(({ config }) => membersOf(config).includes(node));
      // The members that a forced cluster has left behind go on as the old cluster.
      const isRemoved =
        configs.at(-1)?.config.expelled?.includes(node) !== true &&
        memberships.includes(true) &&
        !memberships.at(-1) &&
        state.role !== 'leader' &&
        state.configIndex <= configs.at(-1)!.index;
      return {
        values,
        showsTimer: true,
        ...quorumOf(state),
        ...(state.role === 'preCandidate' && { role: strings.preVoting }),
        ...(isRemoved && { role: strings.removed }),
      };
    },
    note(node, recent, observed) {
      const moment = recent[0]!;
      const state = memoryOf(moment.world.nodes[node]);
      return state === null
        ? undefined
        : noteOf({ node, state, moment, recent, observed, strings: strings.notes, words });
    },
    decision: (fact) => fact && { kind: 'entry', value: String(fact.slot) },
    message(message, topics) {
      if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
      const label = raftMessageLabel(message, language, labelOf);
      return isForBeginners(topics) ? { ...label, hidesName: true } : label;
    },
  };
});

function quorumOf(state: ServerState): Pick<NodeSummary, 'voters' | 'counter'> {
  const { env, config, votes } = state;
  // In a joint configuration, a majority of one set of voters is not enough.
  const voters = config.old === null ? { voters: config.voters } : {};
  if (votes !== null) return { ...voters, counter: { ...tallyIn(env, config, votes.granted), unit: 'vote' } };
  const index = awaitedIndex(state);
  if (index === null) {
    const replies = readTally(state);
    return replies === null ? voters : { ...voters, counter: { ...replies, unit: 'reply' } };
  }
  const nodes = votersOf(config).filter((id) => matchOf(state, id) >= index);
  const pending = config.voters.filter((id) => id === env.self && !nodes.includes(id));
  return { ...voters, counter: { ...tallyIn(env, config, nodes), unit: 'ack', pending } };
}
