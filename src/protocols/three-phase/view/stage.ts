/** Three-phase commit on the stage: each site's data and locks, and how far the transaction on screen has come. */
import { toObject } from '#base/key-table.ts';
import { at } from '#base/sequence.ts';
import type { Label, NodeSummary } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { isClientAnswer, isClientCall, type ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { defineStageView } from '#protocols/shared/kit/view/stage.ts';
import type { ActiveTransaction, Durable, Message, State } from '#protocols/three-phase/node/state.ts';
import { threePhaseStageStrings } from '#protocols/three-phase/strings/stage.ts';
import { threePhaseCommands } from '#protocols/three-phase/text/commands.ts';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import { memoryOf, writtenOf } from '#protocols/three-phase/verify/records.ts';
import { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { transactionOperations } from '#protocols/shared/transactions/view/stage.ts';
import { summariseClient, summariseServer, withTransaction } from '#protocols/shared/transactions/view/summary.ts';
import { lastChanged } from '#protocols/shared/transactions/view/topics.ts';
import { progressIn } from './topics.ts';
import { roleOf } from './view.ts';

export const threePhaseStageView = defineStageView<State, Message, Durable, ThreePhaseObserved>((words, language) => {
  const [strings, commit] = [threePhaseStageStrings[language], commitStageStrings[language]];
  const operations = transactionOperations(words, keyValueOperations(words, threePhaseCommands));
  return {
    ...operations,
    shape: 'star',
    server(record, id, observed, topics) {
      const [state, disk] = [memoryOf(record), writtenOf(record)];
      const latest = state ?? disk;
      const live = Object.values(state?.live ?? {});
      const entries = state === null ? Object.values(disk?.entries ?? {}) : live.map(({ entry }) => entry);
      const tid = topics?.[0] ?? lastChanged(progressIn(observed))?.tid;
      const shown = observed.seen.findLast((one) => one.tid === tid);
      const role = state === null ? null : roleOf(state);
      const active = live.find((one) => one.entry.tid === tid);
      const entry = entries.find((one) => one.tid === tid);
      const progress = entry === undefined || active?.wait === 'locks' ? '' : strings.states[entry.state];
      const idle = role === 'coordinator' ? commit.idle : words.empty;
      const server = {
        id,
        record,
        store: toObject(latest?.store),
        open: entries,
        shown,
        isCoordinator: shown?.sites[0] === id,
        outcome: (shown && latest && at(latest.endings, shown.number - 1))?.outcome ?? null,
        detail: state?.willVoteNo ? commit.willVoteNo : progress,
        note: '',
        placeholder: entry === undefined ? idle : commit.undecided,
      };
      return {
        ...summariseServer(server, observed.seen, language),
        ...(role === 'elected' && { role: strings.coordinator }),
        ...((role === 'coordinator' || role === 'elected') && { isInCharge: true }),
        ...countVotes(active, id),
      };
    },
    client: (record, id, { seen }) => summariseClient(record, id, seen),
    decision: (fact) => fact && { kind: String(fact.value).endsWith(' commit') ? 'commit' : 'abort' },
    message: (message, topics) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageLabel(words, operations, message)
        : ['DoCommit', 'Abort'].includes(message.type)
          ? withTransaction(messageLabel(message, language), message.tid, topics, language)
          : messageLabel(message, language),
  };
});

function countVotes(active: ActiveTransaction | undefined, id: NodeId): Pick<NodeSummary, 'counter'> {
  if (active?.wait !== 'votes' || active.leader !== id) return {};
  const voters = active.entry.sites.filter((site) => site !== id);
  const yes = voters.filter((site) => active.said.includes(site));
  return voters.length === 0 ? {} : { counter: { unit: 'vote', nodes: yes, need: voters.length, of: voters.length } };
}

function messageLabel(message: Exclude<Message, ClientMessage>, language: Language): Label {
  const [words, commit] = [sharedStageStrings[language], commitStageStrings[language]];
  const strings = threePhaseStageStrings[language];
  if (message.type === 'State') return { text: strings.states[message.reported.state] };
  const texts = {
    CanCommit: commit.canCommit,
    Yes: words.yes,
    No: words.no,
    PreCommit: strings.preCommit,
    PreAbort: strings.preAbort,
    Ack: words.ok,
    DoCommit: commit.orders.commit,
    Abort: commit.orders.abort,
    Elect: strings.takeOver,
    StateReq: strings.askState,
    Newer: strings.newer,
    Blocked: strings.blocked,
    DecisionReq: commit.askOutcome,
    Undecided: commit.unknown,
  };
  return { text: texts[message.type] };
}
