/** English. */
import type { ReviewStrings } from './types.ts';

const list = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

export const en: ReviewStrings = {
  decisions: {
    vote: {
      given: (node, { candidate, term }) => `${candidate} asks ${node} for its vote in term ${term}.`,
      ask: (node) => `Does ${node} grant it?`,
      options: { grants: 'Yes', term: 'No: old term', voted: 'No: has voted', log: 'No: log behind' },
    },
    commit: {
      given: (node, { index }) => `The leader ${node} is about to count the copies of entry ${index}. A quorum has it.`,
      ask: (node) => `Does ${node} commit it now?`,
      options: { commits: 'Yes', waits: 'No' },
    },
    append: {
      given: (node, { from, prevLogIndex }) =>
        `${from} sends ${node} an AppendEntries that continues after entry ${prevLogIndex}.`,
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
        `${node} is about to end phase 1 with promises of ${list(promises)}. So far ${list(earlier) || 'nobody'} voted.`,
      ask: (node) => `May ${node} choose the value freely?`,
      options: { own: 'Yes', reported: 'No' },
    },
    sync: {
      given: (node, { learner, peerZxid, min, max }, strings) =>
        `The history of ${learner} ends at ${strings.slotText!(peerZxid)}. The leader ${node} keeps ${strings.slotText!(min)} to ${strings.slotText!(max)} in its log.`,
      ask: (node) => `How does ${node} synchronise it?`,
      options: { diff: 'DIFF', trunc: 'TRUNC', snap: 'SNAP' },
    },
  },
  leader: {
    given: 'No running server leads. Each ring shows what is left of an election timeout.',
    ask: 'Which server leads next?',
    outcome: (node) => ({
      title: `${node} leads.`,
      text: `The election timeout of ${node} ran out first, and enough servers supported it.`,
    }),
  },
  entry: {
    given: (node, index) => `${node} has appended a client’s request to its log, as entry ${index}.`,
    ask: (node) => `Will ${node} commit it in this term?`,
    commits: 'Yes',
    stepsDown: 'No',
  },
  transaction: {
    given: (yes, no) => `${list(yes)} voted yes${no.length === 0 ? '' : `, ${list(no)} voted no`}.`,
    ask: (node) => `What does ${node} do next?`,
    commits: 'Commit',
    aborts: 'Abort',
    waits: 'Ask and wait',
  },
  answer: {
    unanswered: (command) => `${command} (not acknowledged)`,
    given: (writes) => `Earlier requests: ${writes.join(', then ')}.`,
    ask: (client, command, server) => `${client} has sent “${command}” to ${server}. What is it told?`,
    outcome: (client, result) => `${client} is told ${result}.`,
    linearizable: 'The answers so far are linearizable: a single server could have given them.',
    notLinearizable:
      'This answer is not linearizable: after the earlier answers, a single server could not have given it.',
  },
  property: {
    given: 'One of these laws breaks at the next event.',
    ask: 'Which one?',
    outcome: (property) => `Violated: ${property}.`,
  },
  rulesOff: (titles) => `Switched off: ${titles.join('; ')}.`,
  setting: (title, value) => `${title}: ${value}.`,
  watch: 'Watch the run. A question follows.',
  next: (left) => `Next question (${left} left)`,
  back: 'Back to the lessons',
  noQuestion: {
    title: 'No question could be made from this scenario.',
    detail: 'Open one with an election, a transaction, or a read after two writes.',
  },
  notLoaded: (why) => ({
    title: 'The question could not be loaded.',
    detail: `Check the connection and reload the page. (${why})`,
  }),
};
