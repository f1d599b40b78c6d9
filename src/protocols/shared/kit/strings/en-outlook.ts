/** The English outlook of protocols in which a leader needs a majority, and of their clients. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];

/** Why a client gets no response from a server. */
export type Obstacle = 'down' | 'paused' | 'cut';

const which = (obstacle: Obstacle): string =>
  obstacle === 'cut' ? 'but the link between them is not working' : `which is ${obstacle}`;
const reachMajority = (able: Nodes): string =>
  `${nodeList(able)} can ${able.length > 1 ? 'each ' : ''}reach a majority`;

const en = {
  noneRunning: 'No server is running, so no new write can commit.',
  tooFewRunning: (running: Nodes, need: number, size: number) =>
    `Only ${does(running, 'is', 'are')} running, and a majority is ${need} of ${size}, so no new write can commit.`,
  noMajority: (need: number, size: number) =>
    `No server can reach a majority (${need} of ${size}), so no new write can commit.`,
  canCommit: (group: Nodes, size: number) =>
    group.length === size
      ? `All ${size} servers can reach each other, so writes can commit.`
      : `${nodeList(group)} are a majority and can commit writes.`,
  canElect: (group: Nodes, size: number) =>
    group.length === size
      ? `All ${size} servers can reach each other, so they can elect a leader.`
      : `${nodeList(group)} are a majority and can elect a leader.`,
  /** `own` and `newer` are epochs with their word: 'term 2'. */
  willStepDown: (node: NodeId, own: string, newer: string) =>
    `${node} still acts as the leader of ${own}, but will step down when it hears of ${newer}.`,
  leaderHasMajority: (leader: NodeId, deaf: Nodes) =>
    `The leader, ${leader}, can reach a majority${
      deaf.length === 0 ? '' : `, but ${nodeList(deaf)} cannot hear it and may start an election`
    }.`,
  noVoterRunning: 'No voter is running, so no new write can commit.',
  noMajorityOfVoters: (need: number, size: number) =>
    `No voter can reach a majority (${need} of ${size}), so no new write can commit.`,
  tooFewVoters: (stopped: Nodes, running: Nodes, need: number, size: number) =>
    `${does(stopped, 'still counts as a voter', 'still count as voters')}, so a majority is ${need} of ${size}. With only ${nodeList(running)}, no new write can commit.`,
  onlyVoter: (node: NodeId) => `${node} is the only voter, so it is a majority on its own.`,
  mayBeDisrupted: (able: Nodes, removed: Nodes) =>
    `${reachMajority(able)}, but ${does(removed, 'was', 'were')} removed and may still start elections.`,
  /** `doubt` is one of `doubts`. */
  electionUncertain: (able: Nodes, doubt: string) =>
    `${reachMajority(able)}, but ${doubt}, so a new leader is not guaranteed.`,
  doubts: {
    cuts: 'some links are not working',
    network: 'messages are lost or delayed',
    timeouts: 'the timeouts are too short for this network',
    lockstep: 'with a constant latency the election can stall',
    clocks: (nodes: Nodes) =>
      `${nodes.length === 1 ? `${nodes[0]}’s clock runs` : `the clocks of ${nodeList(nodes)} run`} at the wrong speed`,
  },
  noElection: (able: Nodes, leader: NodeId) =>
    `${nodeList(able)} will start no election, because ${leader}’s heartbeats still arrive, so no new write can commit.`,
  waitForStepDown: (able: Nodes, leader: NodeId) =>
    `${nodeList(able)} will start no election until ${leader} steps down, because its heartbeats still arrive.`,
  leaderUnanswered: (leader: NodeId) => `${leader} gets too few responses to commit new writes.`,
  slowClock: (node: NodeId) => `${node}’s clock is slow, so its timeouts last longer than the others expect.`,
  waitsFor: (client: NodeId, server: NodeId, obstacle: Obstacle) =>
    `${client} is waiting for ${server}, ${which(obstacle)}.`,
  willAsk: (client: NodeId, server: NodeId, obstacle: Obstacle) =>
    `${client} will send a request to ${server}, ${which(obstacle)}.`,
  leaderInMinority: (leader: NodeId, others: Nodes) =>
    `${leader} ${others.length === 0 ? 'is cut off' : `reaches only ${nodeList(others)}`} and cannot commit new writes.`,
  inMinority: (nodes: Nodes) => `${does(nodes, 'is', 'are')} cut off from the majority.`,
  clientsInMinority: (clients: Nodes) => `${nodeList(clients)} can reach only the minority.`,
};

export const outlookStrings = defineStrings('outlook', en);
