/** The clusters in which faults are left in place, and what each needs in order to serve. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { NodeId } from '#model/protocol.ts';
import { isMajorityOf, type Nodes } from './quorums.ts';

export interface Cluster {
  readonly subject: string;
  /** Without this, it is the subject's first scenario, which the page opens. */
  readonly parts?: ScenarioParts;
  /** The complete test tries one in this many pairs of actions. */
  readonly onePairIn: number;
  /** The command that writes, without its value, and the one that reads. */
  readonly write: string;
  readonly read: string;
  /** Whether these healthy, connected servers must be able to serve both. */
  suffices(group: Nodes, members: Nodes): boolean;
  /** Whether they must be able to end their transactions. */
  unlocks?(group: Nodes): boolean;
  /** The subject's own actions on a server. */
  commands?(server: NodeId, isMember: boolean, isUp: boolean): readonly string[];
}

const STORE = { write: 'put x', read: 'get x', suffices: isMajorityOf };
const ACCEPTORS = ['n2', 'n3', 'n4'];

const changeMembers = (id: NodeId, isMember: boolean) => [`request c2 ${isMember ? 'remove' : 'add'} ${id}`];
/** n1 is the coordinator, and n2 has the key. */
const canCommit = (group: Nodes): boolean => group.includes('n1') && group.includes('n2');

const RAFT = {
  ...STORE,
  subject: 'raft',
  commands: (id: NodeId, isMember: boolean, isUp: boolean) => [
    ...changeMembers(id, isMember),
    `request c2 transfer ${id}`,
    ...(isUp ? [`request ${id} stop`] : []),
  ],
};
const ZAB = { ...STORE, subject: 'zab' };
const MULTI_PAXOS = { ...STORE, subject: 'multi-paxos', commands: changeMembers };

export const CLUSTERS: { readonly [name: string]: Cluster } = {
  raft: { ...RAFT, onePairIn: 2 },
  'raft with 3 servers': { ...RAFT, parts: { servers: 3 }, onePairIn: 8 },
  'raft with 5 servers': { ...RAFT, parts: { servers: 5 }, onePairIn: 80 },
  zab: { ...ZAB, onePairIn: 1 },
  'zab with 5 servers': { ...ZAB, parts: { servers: 5 }, onePairIn: 30 },
  paxos: { ...STORE, subject: 'paxos', write: 'propose', read: 'read', onePairIn: 1 },
  'multi-paxos': { ...MULTI_PAXOS, onePairIn: 4 },
  'multi-paxos with 3 servers': { ...MULTI_PAXOS, parts: { servers: 3 }, onePairIn: 8 },
  'two-phase': {
    ...STORE,
    subject: 'two-phase',
    onePairIn: 2,
    suffices: canCommit,
    unlocks: (group) => group.includes('n1'),
  },
  'two-phase with Paxos Commit': {
    ...STORE,
    subject: 'two-phase',
    parts: { servers: 4, settings: { paxosCommit: true } },
    onePairIn: 3,
    suffices: (group) => canCommit(group) && isMajorityOf(group, ACCEPTORS),
    unlocks: (group) => isMajorityOf(group, ACCEPTORS),
  },
  ring: {
    ...STORE,
    subject: 'ring',
    onePairIn: 6,
    suffices: (group, members) => members.filter((id) => group.includes(id)).length >= 2,
    commands: (id, isMember, isUp) => [
      isUp ? `request c2>${id} ${isMember ? 'leave' : 'join'} ${id}` : `request c2>follower remove ${id}`,
    ],
  },
  'primary-backup': { ...STORE, subject: 'primary-backup', onePairIn: 6, suffices: (group) => group.includes('n1') },
};
