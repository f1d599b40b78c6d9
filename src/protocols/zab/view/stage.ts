/** ZAB on the stage: each server's role and epoch, its store, and the transactions that it has not applied yet. */
import { toObject } from '#base/key-table.ts';
import type { Plain } from '#model/protocol.ts';
import type { Counter, Label } from '#model/stage-view.ts';
import { readMode } from '#protocols/shared/client/node/key-value.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations, type OperationLabels } from '#protocols/shared/client/view/stage.ts';
import { defineStageView, notesBy, replicaValues } from '#protocols/shared/kit/view/stage.ts';
import { agreeing } from '#protocols/zab/node/election.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { isObserver, quorumSize, votersOf } from '#protocols/zab/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/zab/node/state.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import { zabStageStrings } from '#protocols/zab/strings/stage.ts';
import { zabCommands } from '#protocols/zab/text/commands.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import { memoryOf, writtenOf } from '#protocols/zab/verify/records.ts';
import { txnChange, zabMessageLabel } from './stage-messages.ts';
import { noteOf } from './stage-notes.ts';

export const zabStageView = defineStageView<State, Message, Durable, ZabObserved>((words, language) => {
  const strings = zabStageStrings[language];
  const keyValue = keyValueOperations(words, zabCommands);
  const withSync = (command: Plain, label: Label | null): Label | null =>
    label !== null && readMode(command, {}) === 'sync' ? { ...label, text: strings.afterSync(label.text) } : label;
  const operations: OperationLabels = {
    request: (command) => withSync(command, keyValue.request(command)),
    result: (command, result) => withSync(command, keyValue.result(command, result)),
  };
  return {
    ...operations,
    hasValuesInPicture: true,
    server(record) {
      const state = memoryOf(record);
      const latest = state ?? writtenOf(record);
      if (latest === null) return { values: replicaValues(words, {}, []) };
      const { log, snapshot, currentEpoch } = latest;
      const applied = state?.lastProcessed ?? snapshot.zxid;
      const labels = log.txns.filter(({ zxid }) => zxid > applied).map((txn) => txnChange(words, txn));
      const values = replicaValues(words, toObject((state ?? snapshot).machine.store), labels);
      if (state === null) return { values };
      const { role, phase, vote } = state;
      const epoch = currentEpoch === 0 ? '' : strings.epoch(currentEpoch);
      const isSyncing = phase !== 'BROADCAST' && role !== 'STOPPED' && role !== 'LOOKING';
      const isAsking = role === 'LOOKING' && isObserver(state.env, state.env.self);
      const looking = isAsking ? strings.asksWhoLeads : strings.votesFor(vote.leader);
      const counter = counterOf(state);
      return {
        role: strings.roles[isAsking ? 'OBSERVING' : role],
        detail: role === 'LOOKING' ? looking : isSyncing ? strings.syncing : epoch,
        values,
        voters: votersOf(state.env),
        ...(counter !== null && { counter }),
      };
    },
    note(node, recent, observed) {
      const { world } = recent[0]!;
      const state = memoryOf(world.nodes[node]);
      const notes = notesBy<NoteParams>(node, recent);
      return state === null ? undefined : noteOf({ state, world, notes, observed, strings: strings.notes });
    },
    decision: (fact) => fact && { kind: 'zxid', value: zxidText(fact.slot) },
    message: (message) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageLabel(words, operations, message)
        : zabMessageLabel(message, language),
  };
});

/**
 * A server that votes for itself counts its votes. A leader counts the acknowledgements of its epoch, then of its history,
 * and then of its oldest open proposal.
 */
function counterOf(state: ServerState): Counter | null {
  const { env, phase, leading, electing, vote } = state;
  const voters = votersOf(env);
  const counter = (unit: Counter['unit'], nodes: Counter['nodes']): Counter => ({
    unit,
    nodes: nodes.filter((id) => voters.includes(id)),
    need: quorumSize(env),
    of: voters.length,
  });
  if (electing !== null && vote.leader === env.self && voters.includes(env.self))
    return counter('vote', agreeing({ state }));
  if (leading === null) return null;
  const early = phase === 'DISCOVERY' ? leading.electing : leading.newLeaderAcks;
  const acks = phase === 'BROADCAST' ? leading.outstanding[0]?.acks : early;
  if (acks === undefined || (phase !== 'BROADCAST' && acks.length === 0)) return null;
  return counter('ack', acks);
}
