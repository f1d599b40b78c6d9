/** The English text of the logs and the terms. */
import { joinList, plural } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';

export const logs = {
  grid: (title: string) => `${title}: one row per node, one column per index`,
  help: 'Arrow keys move from entry to entry. Enter opens folded entries, and Escape folds them again.',
  nodes: 'Node',
  entry: (node: NodeId, text: string, state: string) => `${node}, ${text}, ${state}`,
  nothing: (node: NodeId, from: number, to: number) =>
    from === to ? `${node} has no entry at index ${to}` : `${node} has no entries from index ${from} to ${to}`,
  states: {
    local: 'not known to be committed',
    unsynced: 'not yet on this node’s disk',
    committed: 'committed',
    applied: 'committed and applied',
    doomed: 'conflicts with a committed entry',
    safe: 'cannot be lost',
    open: 'not committed yet',
    lost: 'lost',
    lostCommit: 'committed, then lost',
    conflict: 'conflicting commits',
  },
  was: (label: string) => `was ${label}`,
  deleted: 'deleted',
  replaced: 'replaced',
  discarded: (labels: readonly string[]) => `discarded ${joinList(labels)}`,
  removedInRound: (wasCommitted: boolean) => `${wasCommitted ? 'committed, but ' : ''}removed in this round`,
  notOnDisk: 'not on disk',
  /** Follows the number of a server's entries in a fold. */
  pileUnit: (count: number, isMixed: boolean) => (isMixed ? 'mixed' : plural(count, 'entry', 'entries')),
  range: (from: number, to: number) => (from === to ? `entry ${to}` : `entries ${from} to ${to}`),
  fromTo: (oldest: string, newest: string) => `${oldest} to ${newest}`,
  part: (count: number, state: string) => `${count} ${state}`,
  fold: 'Fold',
  /** The same for the votes of Paxos. */
  votes: {
    local: 'accepted',
    doomed: 'another value is chosen',
    safe: 'no other value can be chosen',
    open: 'not chosen yet',
    lost: 'lost',
  },
  ask: {
    click: 'Click',
    tap: 'Tap',
    logs: (verb: string) => `${verb} an entry to ask: can it still be lost?`,
    values: (verb: string) => `${verb} a value to ask: can another one still be chosen?`,
    lanes: (verb: string) => `${verb} a bar to ask: can it still commit or abort?`,
  },
  snapshot: (node: NodeId, index: number, text: string) => `${node}: entries up to ${index} are in a snapshot: ${text}`,
  inSnapshot: (index: number) => `${index > 1 ? '1–' : ''}${index} in snapshot`,
  /** Follows `inSnapshot` if the snapshot also covers entries that are still in the log. */
  snapshotReach: (end: string) => `also covers up to ${end}`,
  snapshotWord: 'snapshot',
  upTo: (end: string) => `up to ${end}`,
  match: (leader: NodeId, node: NodeId, index: number) => `${leader} knows that ${node} matches up to ${index}`,
  next: (leader: NodeId, node: NodeId, index: number) => `${leader} will send ${node} index ${index} next`,
  compared: 'compared',
  quorum: (index: number) => `a majority has index ${index}`,
  legend: 'Legend',
  /** Explains an entry's number and colour. */
  colour: (epoch: string) => `number and colour: the entry’s ${epoch}`,
  fresh: 'committed in this round',
  safe: 'cannot be lost: every future leader will have it, but this server does not know that it is committed',
  /** The short legend. */
  key: {
    final: 'committed',
    safe: 'cannot be lost, not committed here',
    unsynced: 'not on disk yet',
    colour: (epoch: string) => `Colour: the ${epoch}`,
    number: (epoch: string) => `Number: the ${epoch}`,
  },
  onItsWay: 'in flight',
  newest: 'newest',
  empty: 'The logs are empty.',
};

export const terms = {
  chart: (epoch: string) => `The ${epoch} and role of each node over time; select a point to go to that time`,
  lead: (epoch: string) =>
    `Each line is a node, and its height shows the node’s ${epoch}. A thick line marks a leader.`,
  spans: (epochs: string) => `${epochs} and roles as a table`,
  columns: { node: 'Node', role: 'Role', from: 'From', to: 'To' },
  legend: { leading: 'leader', seeking: 'candidate', following: 'follower', down: 'down' },
  limited: (shown: number) => `Only the last ${shown} changes are drawn.`,
};
