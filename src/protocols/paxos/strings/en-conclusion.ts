/** The English conclusion of a Paxos run. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, writesDo } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const en = {
  proposal: (value: string) => `the proposal of ${value}`,
  nothingChosen: 'No value is chosen.',
  chosen: (value: string, aware: Nodes) =>
    `The value ${value} is chosen, ${aware.length === 0 ? 'but no running server knows' : `and ${does(aware, 'knows', 'know')}`} it.`,
  learned: (nodes: Nodes, value: string) => `${does(nodes, 'has', 'have')} now learned that ${value} is chosen.`,
  severalChosen: (values: readonly string[], cause: string | null) =>
    withCause(
      `${values.length === 2 ? 'Both' : 'All of'} ${joinList(values)} are chosen`,
      cause && `, because ${cause}.`,
    ),
  causes: {
    sameBallot: (node: NodeId) => `${node} proposed two values in one ballot`,
    disjoint: 'two quorums had no acceptor in common',
    oldPromise: (node: NodeId) => `${node} counted a promise for another ballot`,
    brokenPromise: (node: NodeId) => `${node} accepted a ballot below its promise`,
    notAdopted: (node: NodeId, value: string) => `${node} did not adopt ${value} from a promise`,
    unreported: (node: NodeId, value: string) => `${node}’s promise left out its vote for ${value}`,
  },
  chosenFirst: (value: string, other: string) =>
    `The value ${value} is chosen, not ${other}, because a quorum accepted it first.`,
  tooFewVotes: (nodes: Nodes, value: string) => `${nodeList(nodes)} had accepted ${value}, but that is not a quorum.`,
  adopted: (value: string, other: string, node: NodeId) =>
    `The value ${value} is chosen, not ${other}: ${node} found ${value} in a promise and had to adopt it.`,
  wasEnough: (kind: 'promises' | 'accepts', quorum: Nodes, missing: Nodes) =>
    `No ${kind === 'promises' ? 'promise' : 'vote'} was needed from ${nodeList(missing, 'or')}, because ${does(quorum, 'forms', 'form')} a quorum.`,
  endlessDuel: (nodes: Nodes) =>
    withCause(`No value is chosen`, `, because ${nodeList(nodes)} keep preempting each other.`),
  wasLate: 'Earlier, the proposers failed to choose a value in time.',
  duel: (nodes: Nodes) => `${nodeList(nodes)} keep trying, and preempt each other.`,
  trying: (nodes: Nodes) => `${does(nodes, 'keeps', 'keep')} trying.`,
  won: (writes: Writes) => writesDo(writes, 'has won', 'have won'),
  lost: (writes: Writes, value: string) => `${writesDo(writes, 'has', 'have')} lost to ${value}`,
  safe: (writes: Writes) => `${writesDo(writes)} not chosen yet, but no other value can be`,
  hopeless: (writes: Writes) => `${writesDo(writes, 'can', 'can')} no longer win`,
  open: (writes: Writes, voters: Nodes) =>
    `${writesDo(writes)} still open${voters.length === 0 ? '' : `, and accepted by ${nodeList(voters)}`}`,
  whyChosen: (voters: Nodes, value: string, ballot: string) =>
    `${nodeList(voters)} accepted ${value} in ballot ${ballot}.`,
  whyNot: 'No ballot has been accepted by a quorum.',
  questions: {
    rival: 'Which value wins?',
    crash: 'Is a value still chosen?',
    endDuel: 'Does the duel end?',
    propose: 'What comes back?',
  },
};

export const paxosConclusionStrings = defineStrings('paxos-conclusion', en);
