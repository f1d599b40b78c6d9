/** The sharded store on the stage: each server's role and groups, and the words on its messages. */
import type { Label, NodeSummary } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import type { OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { memoryOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView } from '#protocols/shared/kit/view/stage.ts';
import { raftMessageLabel } from '#protocols/raft/view/group.ts';
import { isLeader } from '#protocols/sharded/node/group-log.ts';
import { CONTROLLER } from '#protocols/sharded/node/layout.ts';
import { commandOf, type Durable, type Message, type State } from '#protocols/sharded/node/state.ts';
import { shardedStageStrings } from '#protocols/sharded/strings/stage.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { hasOwnServers, type ShardedRecord } from '#protocols/sharded/verify/records.ts';
import { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { transactionOperations } from '#protocols/shared/transactions/view/stage.ts';

export const shardedStageView = defineStageView<State, Message, Durable, ShardedObserved>((words, language) => {
  const operations = transactionOperations(words, keyValueOperations(words, shardedCommands));
  return {
    ...operations,
    hasValuesInPicture: true,
    server: (record, _id, { scenario }) => summaryOf(record, hasOwnServers(scenario), language),
    message: (message) => messageLabel(message, operations, language),
    batch: (messages) => shardsLabel(messages, language),
  };
});

/** A note names a server's groups, unless its frame does. */
function summaryOf(record: ShardedRecord, isFramed: boolean, language: Language): NodeSummary {
  const strings = shardedStageStrings[language];
  const replicas = memoryOf(record)?.groups;
  const groups = Object.keys(replicas ?? writtenOf(record)?.groups ?? {});
  const stores = groups.filter((group) => group !== CONTROLLER);
  const note = isFramed || stores.length === 0 ? '' : strings.groups(stores);
  const isController = groups.length > 0 && stores.length === 0;
  if (replicas === undefined) return { values: [], note: isController ? strings.controller : note };
  const led = groups.filter((group) => isLeader(replicas[group]!));
  if (isController || led.join() === CONTROLLER) return { role: strings.controller, values: [], note };
  const names = led.map((group) => (group === CONTROLLER ? strings.controller : group));
  return { role: led.length === 0 ? sharedStageStrings[language].follower : strings.leads(names), values: [], note };
}

/** Names the shards of a move's messages, which all have the same type. */
function shardsLabel(messages: readonly Message[], language: Language): Label | null {
  const strings = shardedStageStrings[language];
  const shards = [...new Set(messages.flatMap((message) => ('shard' in message ? [message.shard] : [])))];
  switch (messages[0]!.type) {
    case 'Pull':
      return { text: strings.pull(shards) };
    case 'Shard':
      return { text: strings.shards(shards) };
    case 'Delete':
      return { text: strings.delete(shards) };
    default:
      return null;
  }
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
    case 'Shard':
    case 'Delete':
      return shardsLabel([message], language);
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
