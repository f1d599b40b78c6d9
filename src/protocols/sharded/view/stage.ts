/** The sharded store on the stage: each server's groups, and the data that it keeps for them. */
import type { Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import type { OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings, type SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { memoryOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, orPlaceholder, storeValues } from '#protocols/shared/kit/view/stage.ts';
import { raftMessageLabel } from '#protocols/raft/view/group.ts';
import { isLeader } from '#protocols/sharded/node/group-log.ts';
import { CONTROLLER } from '#protocols/sharded/node/layout.ts';
import { commandOf, type Durable, type GroupMachine, type Message } from '#protocols/sharded/node/state.ts';
import type { ServerState, State } from '#protocols/sharded/node/state.ts';
import { shardedStageStrings } from '#protocols/sharded/strings/stage.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { lockedWrites, transactionOperations } from '#protocols/shared/transactions/view/stage.ts';

export const shardedStageView = defineStageView<State, Message, Durable, ShardedObserved>((words, language) => {
  const operations = transactionOperations(words, keyValueOperations(words, shardedCommands));
  return {
    ...operations,
    server(record) {
      const state = memoryOf(record);
      if (state !== null) return summaryOf(state, language);
      const groups = Object.keys(writtenOf(record)?.groups ?? {}).filter((group) => group !== CONTROLLER);
      return { values: [], note: groups.length === 0 ? '' : shardedStageStrings[language].groups(groups) };
    },
    message: (message) => messageLabel(message, operations, language),
  };
});

function summaryOf({ groups }: ServerState, language: Language): NodeSummary {
  const [words, strings] = [sharedStageStrings[language], shardedStageStrings[language]];
  const replicas = Object.values(groups);
  const machines = replicas.flatMap(({ machine }) => (machine.kind === 'group' ? [machine] : []));
  if (machines.length === 0 && CONTROLLER in groups)
    return { role: strings.controller, values: [{ text: strings.map, state: 'plain' }] };
  const led = Object.keys(groups).filter((group) => isLeader(groups[group]!));
  const data = machines.flatMap((machine) => dataOf(words, machine));
  return {
    role: led.length === 0 ? words.follower : strings.leads(led),
    values: orPlaceholder(data, words.empty),
    note: machines.length === 0 ? '' : strings.groups(machines.map(({ group }) => group)),
  };
}

/** The data of a shard that is moving is not served, so it is shown as pending. */
function dataOf(words: SharedStageStrings, { shards, prepared }: GroupMachine): readonly ShownValue[] {
  return [
    ...Object.values(shards).flatMap(({ data, state }) =>
      storeValues(words, data, state === 'serving' ? 'settled' : 'pending'),
    ),
    ...Object.values(prepared).flatMap(({ writes }) => lockedWrites(words, writes)),
  ];
}

function messageLabel(message: Message, operations: OperationLabels, language: Language): Label | null {
  const [words, strings] = [sharedStageStrings[language], shardedStageStrings[language]];
  const commit = commitStageStrings[language];
  switch (message.type) {
    case 'Raft':
      return raftMessageLabel(message.message, language, (command) => {
        const logged = commandOf(command);
        return logged.kind === 'client' ? changeLabel(words, logged.command) : null;
      });
    case 'ClientRequest':
      return operations.request(message.command);
    case 'ClientReply':
      if (message.status === 'wrongGroup') return { text: strings.wrongGroup };
      return clientMessageLabel(words, operations, message as ClientMessage);
    case 'Query':
      return { text: strings.askMap };
    case 'Configuration':
      return { text: strings.map };
    case 'Pull':
      return { text: strings.pull(message.shard) };
    case 'Shard':
      return { text: strings.shard(message.shard) };
    case 'Delete':
      return { text: strings.delete(message.shard) };
    case 'Prepare':
      return { text: commit.canCommit };
    case 'Vote':
      return { text: message.yes ? words.yes : words.no };
    case 'Decide':
      return { text: commit.orders[message.outcome] };
    case 'Deleted':
    case 'Ack':
      return { text: words.ok };
  }
}
