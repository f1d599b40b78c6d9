/** The English text of the review questions. */
import { joinList } from '#base/english.ts';
import type { Decisions } from '#app/learn/review/decisions.ts';
import type { RunQuestion } from '#app/learn/review/question.ts';
import type { Problem } from '#app/state.ts';
import { defineStrings } from '#model/language.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';

/** The parameters that all notes of a decision share. */
interface DecisionParams {
  readonly vote: { candidate: NodeId; term: number };
  readonly commit: { index: number };
  readonly append: { from: NodeId; prevLogIndex: number };
  readonly accept: { from: NodeId; ballot: number; value: string };
  readonly value: { promises: readonly NodeId[]; earlier: readonly NodeId[] };
  readonly sync: { learner: NodeId; peerZxid: number; min: number; max: number };
}

const decisions: {
  readonly [id in keyof Decisions]: {
    readonly given: (node: NodeId, params: DecisionParams[id], protocolStrings: ProtocolStrings) => string;
    readonly ask: (node: NodeId) => string;
    readonly options: { readonly [option in keyof Decisions[id]['options']]: string };
  };
} = {
  vote: {
    given: (node, { candidate, term }) => `${candidate} asks ${node} for its vote in term ${term}.`,
    ask: (node) => `Does ${node} grant it?`,
    options: { grants: 'Yes', term: 'No: old term', voted: 'No: already voted', log: 'No: log behind' },
  },
  commit: {
    given: (node, { index }) => `The leader ${node} is about to count the copies of entry ${index}. A quorum has it.`,
    ask: (node) => `Does ${node} commit it now?`,
    options: { commits: 'Yes', waits: 'No' },
  },
  append: {
    given: (node, { from, prevLogIndex }) =>
      `${from} sends ${node} an AppendEntries for the entries after index ${prevLogIndex}.`,
    ask: (node) => `Does ${node} accept it?`,
    options: { accepts: 'Yes', short: 'No: log too short', conflict: 'No: entry differs' },
  },
  accept: {
    given: (node, { from, ballot, value }, strings) =>
      `${from} asks ${node} to accept ${value} in ballot ${strings.epochText(ballot)}.`,
    ask: (node) => `Does ${node} accept it?`,
    options: { votes: 'Yes', refuses: 'No' },
  },
  value: {
    given: (node, { promises, earlier }) =>
      `${node} is about to finish phase 1 with promises from ${joinList(promises)}. So far, ${joinList(earlier) || 'no acceptor'} voted.`,
    ask: (node) => `May ${node} choose the value freely?`,
    options: { own: 'Yes', reported: 'No' },
  },
  sync: {
    given: (node, { learner, peerZxid, min, max }, strings) =>
      `${learner}’s history ends at ${strings.slotText!(peerZxid)}. The leader ${node} keeps ${strings.slotText!(min)} to ${strings.slotText!(max)} in its log.`,
    ask: (node) => `How does ${node} synchronise it?`,
    options: { diff: 'DIFF', trunc: 'TRUNC', snap: 'SNAP' },
  },
};

/** `given` is shown before the question `ask`, and `outcome` after the answer. */
const en = {
  decisions,
  leader: {
    given: 'There is no running leader. Each ring shows the time left on a server’s election timer.',
    ask: 'Which server becomes leader next?',
    outcome: (node: NodeId): RunQuestion['outcome'] => ({
      title: `${node} is the leader.`,
      text: `${node}’s election timeout expired first, and enough servers voted for it.`,
    }),
  },
  entry: {
    given: (node: NodeId, index: number) => `${node} has appended a client’s request to its log, as entry ${index}.`,
    ask: (node: NodeId) => `Will ${node} commit it in this term?`,
    commits: 'Yes',
    stepsDown: 'No',
  },
  transaction: {
    given: (yes: readonly NodeId[], no: readonly NodeId[]) =>
      `${joinList(yes)} voted yes${no.length === 0 ? '' : `, ${joinList(no)} voted no`}.`,
    ask: (node: NodeId) => `What does ${node} do next?`,
    commits: 'Commit',
    aborts: 'Abort',
    waits: 'Ask and wait',
  },
  answer: {
    deletedAll: (rows: number) =>
      `The database had ${rows} ${rows === 1 ? 'row' : 'rows'}, and a client has deleted everything on the primary.`,
    unanswered: (command: string) => `${command} (not acknowledged)`,
    given: (writes: readonly string[]) => `Earlier requests: ${writes.join(', then ')}.`,
    ask: (client: NodeId, command: string, server: NodeId) =>
      `${client} has sent “${command}” to ${server}. What is the result?`,
    outcome: (client: NodeId, result: string) => `${client} gets ${result}.`,
    linearizable: 'The results so far are linearizable: a single server could have returned them.',
    notLinearizable:
      'This result is not linearizable: a single server could not have returned it after the earlier results.',
  },
  pick: {
    given: (balancer: NodeId, latest: readonly NodeId[]) =>
      `${balancer} uses round robin. Its latest picks were ${latest.join(', then ')}.`,
    ask: 'Which server gets the next request?',
  },
  route: {
    given: (first: NodeId, key: string, shard: string, second: NodeId) =>
      `${first} sent a request for “${key}” to shard ${shard}. Now ${second} gets one for the same key.`,
    ask: (router: NodeId) => `To which shard does ${router} send it?`,
  },
  cache: {
    given: (key: string, readers: number) =>
      `A router asks the cache for “${key}”. ${readers === 0 ? 'No user has' : 'Another user has already'} asked for that key.`,
    ask: 'Does this read reach a shard?',
    hit: 'No, the cache answers it',
    miss: 'Yes',
  },
  files: {
    inserted: (file: string, offset: number, fixedSize: number | null) =>
      `${file} is a stored file with one byte inserted at offset ${offset}. Chunks ${fixedSize === null ? 'are content-defined' : `have ${fixedSize} bytes`}.`,
    howMany: (total: number) => `How many of its ${total} chunks does the store need?`,
    down: (redundancy: string, servers: readonly NodeId[]) =>
      `The file was stored with ${redundancy}, and ${joinList(servers)} ${servers.length === 1 ? 'is' : 'are'} down.`,
    canRead: (client: NodeId) => `Does ${client}’s read succeed?`,
    ok: 'Yes',
    fail: 'No',
  },
  property: {
    given: 'The next event violates one of these properties.',
    ask: 'Which one?',
    outcome: (property: string) => `Violated: ${property}.`,
  },
  rulesOff: (titles: readonly string[]) => `Switched off: ${titles.join('; ')}.`,
  setting: (title: string, value: string) => `${title}: ${value}.`,
  watch: 'Step through the run. A question follows.',
  next: (left: number) => `Next question (${left} left)`,
  back: 'Back to the lessons',
  noQuestion: {
    title: 'No question could be generated from this scenario.',
    detail: 'Open one with an election, a transaction, or a read after two writes.',
  },
  notLoaded: (why: string): Omit<Problem, 'kind'> => ({
    title: 'The question could not be loaded.',
    detail: `Check the connection and reload the page. (${why})`,
  }),
};

export const reviewStrings = defineStrings('review', en);
