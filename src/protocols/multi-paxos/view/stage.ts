/** Multi-Paxos on the stage: each server's store, and the values that it has accepted but not applied yet. */
import { toObject } from '#base/key-table.ts';
import type { NodeSummary } from '#model/stage-view.ts';
import type { Plain } from '#model/protocol.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changeLabel, clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { defineStageView, leaseNote, replicaValues } from '#protocols/shared/kit/view/stage.ts';
import { membersAt, membersNow, quorumSize } from '#protocols/multi-paxos/node/configuration.ts';
import { leaseUntil } from '#protocols/multi-paxos/node/leadership.ts';
import { booleanSetting } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, ServerState, State } from '#protocols/multi-paxos/node/state.ts';
import { multiPaxosStageStrings } from '#protocols/multi-paxos/strings/stage.ts';
import { multiPaxosCommands } from '#protocols/multi-paxos/text/commands.ts';
import type { PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import { multiPaxosMessageLabel, slotLabel } from './stage-messages.ts';

export const multiPaxosStageView = defineStageView<State, Message, Durable, PaxosObserved>((words, language) => {
  const strings = multiPaxosStageStrings[language];
  const operations = keyValueOperations(words, multiPaxosCommands);
  const labelOf = (command: Plain) => changeLabel(words, command);
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record) {
      const [state, latest] = [memoryOf(record), latestOf(record)];
      if (latest === null) return { values: replicaValues(words, {}, []) };
      const { accepted, snapshot } = latest;
      const unapplied = knownSlots(accepted, (state?.applied ?? snapshot.upTo) + 1);
      const labels = unapplied.map(([, { value }]) => slotLabel(words, value, labelOf));
      const values = replicaValues(words, toObject((state ?? snapshot).machine.store), labels);
      if (state === null) return { values };
      const role = state.role === 'leading' ? words.leader : state.role === 'preparing' ? strings.candidate : null;
      return {
        values,
        showsTimer: true,
        voters: membersNow(state),
        ...counterOf(state),
        ...(role !== null && { role }),
      };
    },
    note(node, recent) {
      const state = memoryOf(recent[0]!.world.nodes[node]);
      if (state?.role !== 'leading' || !booleanSetting(state.env, 'lease')) return undefined;
      return leaseNote(words, node, recent, leaseUntil(state), () => true);
    },
    decision: (fact) => fact && { kind: 'slot', value: String(fact.slot) },
    message: (message) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageLabel(words, operations, message)
        : multiPaxosMessageLabel(message, language, labelOf),
  };
});

/** The promises of a candidate, or else the responses to the oldest open proposal. */
function counterOf(state: ServerState): Pick<NodeSummary, 'counter'> {
  const [open] = Object.values(state.proposals);
  const isPreparing = state.role === 'preparing';
  if (!isPreparing && open === undefined) return {};
  const members = isPreparing ? membersNow(state) : membersAt(state.configs, open!.slot);
  const asksForPromises = isPreparing || open!.phase === 1;
  const have = isPreparing ? state.prepared : asksForPromises ? open!.promises : open!.acks;
  const nodes = have.filter((id) => members.includes(id));
  const need = quorumSize(state.env, members);
  return { counter: { unit: asksForPromises ? 'promise' : 'reply', nodes, need, of: members.length } };
}
