/** Primary-backup replication on the stage: the data that each server shows, and the entries that it has not applied. */
import { toObject, type KeyTable } from '#base/key-table.ts';
import type { Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import { execute, isKeyValue } from '#protocols/shared/client/node/key-value.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, entriesLabel, replicaValues } from '#protocols/shared/kit/view/stage.ts';
import { confirming } from '#protocols/primary-backup/node/commit.ts';
import { dataOf } from '#protocols/primary-backup/node/errant.ts';
import { entriesBetween, lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Durable, Log, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { primaryBackupStageStrings } from '#protocols/primary-backup/strings/stage.ts';
import { primaryBackupCommands } from '#protocols/primary-backup/text/commands.ts';
import type { Observed } from '#protocols/primary-backup/verify/observer.ts';

export const primaryBackupStageView = defineStageView<State, Message, Durable, Observed>((words, language) => {
  const strings = primaryBackupStageStrings[language];
  const operations = keyValueOperations(words, primaryBackupCommands);
  return {
    ...operations,
    hasQuietResets: true,
    server(record) {
      const [server, state] = [latestOf(record), memoryOf(record)];
      if (server === null) return { values: [] };
      const { role, log, primary } = server;
      if (role === 'monitor') {
        const watched: ShownValue = { text: strings.watches(primary), state: 'plain' };
        return { values: [watched], showsTimer: true, ...counterOf(state) };
      }
      const unapplied = state === null ? [] : entriesBetween(log, state.applied, lastIndex(log));
      const labels = unapplied.map(({ command }) => changeLabel(words, command));
      const status =
        state?.blocked ?? (state?.degraded === true ? 'degraded' : state?.waiting.length ? 'waiting' : null);
      return {
        values: replicaValues(words, toObject(dataOf(state ?? { store: storeOf(log), errant: server.errant })), labels),
        note: status === null ? '' : strings.notes[status],
        ...counterOf(state),
      };
    },
    message(message): Label | null {
      if (isClientCall(message) || isClientAnswer(message)) return clientMessageLabel(words, operations, message);
      if ('entries' in message)
        return entriesLabel(
          words,
          message.entries.map(({ command }) => changeLabel(words, command)),
        );
      if (message.type === 'Ack') return { text: strings.ack(message.received) };
      const text = strings.messages[message.type];
      return text === undefined ? null : { text };
    },
  };
});

/** A failover counts the members that have responded, and a primary the replicas that confirm its oldest waiting write. */
function counterOf(state: ServerState | null): Pick<NodeSummary, 'counter'> {
  if (state === null) return {};
  const { campaign, policy, role, waiting } = state;
  const { length } = policy.members;
  if (campaign !== null) {
    const unit = role === 'monitor' || campaign.dryRun ? 'reply' : 'vote';
    return { counter: { unit, nodes: campaign.votes.map(({ id }) => id), need: policy.quorum, of: length } };
  }
  const waiter = waiting.find(({ concern, ended }) => concern.replicas > 0 && ended === null);
  if (waiter === undefined) return {};
  const { index, concern } = waiter;
  const of = Math.max(length - 1, concern.replicas);
  return { counter: { unit: 'ack', nodes: confirming(state, index, concern), need: concern.replicas, of } };
}

/** The data that a server which is down would have after a restart. */
function storeOf({ base, entries }: Log): KeyTable<string> {
  return entries.reduce((store, { command }) => (isKeyValue(command) ? execute(store, command)[0] : store), base.store);
}
