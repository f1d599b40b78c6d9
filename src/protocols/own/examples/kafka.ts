/**
 * Kafka's replication of one partition on the brokers n1 to n3. Followers fetch
 * from the leader. A record is committed when all in-sync replicas (the ISR)
 * have it, and the high watermark marks the end of the committed records. The
 * controller, n4, stores the ISR and chooses leaders from it.
 *
 * Checked against the section "Replication" of Kafka's design documentation,
 * and against Partition.scala in Kafka 4 (maybeIncrementLeaderHW,
 * isFollowerInSync and the diverging epoch). Simplified: the controller is a
 * single server, and there are no eligible leader replicas or idempotent
 * producers. Followers poll, and `poll` returns all committed records. Every
 * write is synced to disk, which Kafka does not require.
 */
import { protocol, type ClientRequest, type Server } from 'consensus-lab';

/** `term` is the leader epoch in which the record was written. */
interface Entry { term: number; request: ClientRequest }
/** What the controller knows. `version` grows with every change, and `epoch` with every new leader. */
interface Partition { version: number; epoch: number; leader: string | null; isr: string[]; fenced: string[] }
interface Position { epoch: number; offset: number; lastEpoch: number }
interface State {
  partition: Partition;
  log: Entry[];
  /** The high watermark. The lab draws the log as committed up to a field of this name. */
  commitIndex: number;
  /** At the leader: where its epoch begins, and how many records each follower has. */
  epochStart: number;
  fetched: { [id: string]: number };
  /** An ISR that awaits the controller's approval. */
  proposedIsr: string[] | null;
}
interface Messages {
  Fetch: Position;
  Records: { position: Position; records: Entry[]; highWatermark: number };
  Diverged: { position: Position; epoch: number; endOffset: number };
  Heartbeat: { version: number };
  AlterPartition: { version: number; isr: string[] };
  Metadata: Partition;
}
type Node = Server<State, Messages>;

const BROKERS = ['n1', 'n2', 'n3'];
const CONTROLLER = 'n4';
const MIN_INSYNC_REPLICAS = 2;
const POLL_MS = 100;
const SESSION_TIMEOUT_MS = 300;
const REPLICA_LAG_MS = 350;

export default protocol<State, Messages>({
  name: 'Kafka replication',
  servers: 4,
  controller: CONTROLLER,
  firstIndex: 0,
  application: { commands: ['send tea', 'send coffee', 'poll'] },
  rules: {
    'acks-all': 'The leader acknowledges a record only once it is committed (acks=all instead of acks=1).',
    'min-insync-replicas': 'Nothing is written or committed with only one in-sync replica (min.insync.replicas=2).',
    'clean-election': 'Only an in-sync replica can become leader (unclean.leader.election.enable=false).',
    'leader-epochs': 'A follower truncates its log where the leader epochs diverge, and not at its high watermark.',
  },
  initialState: () => ({
    partition: { version: 1, epoch: 1, leader: 'n1', isr: [...BROKERS], fenced: [] },
    log: [], commitIndex: 0, epochStart: 0, fetched: {}, proposedIsr: null,
  }),
  persistent: ['partition', 'log', 'commitIndex', 'proposedIsr'],
  recoversWithin: 1_000,
  leads: (node) => (isLeader(node) ? node.state.partition.epoch : null),
  display(node) {
    const { partition: { epoch, isr }, commitIndex } = node.state;
    const role = node.id === CONTROLLER ? 'controller' : isLeader(node) ? 'leader' : 'follower';
    const badges = role === 'follower' ? [] : [`ISR ${isr.join(' ')}`];
    return { role, term: epoch, badges: role === 'controller' ? badges : [...badges, `HW ${commitIndex}`] };
  },

  start(node) {
    if (node.id === CONTROLLER) return BROKERS.forEach((id) => node.setTimer(`session-${id}`, SESSION_TIMEOUT_MS));
    node.setTimer('heartbeat', POLL_MS);
    assumeRole(node);
  },

  request(node, request) {
    const { partition, log, commitIndex } = node.state;
    if (!isLeader(node)) return node.redirect(request, partition.leader);
    if (request.command === 'poll') {
      node.explain('{node} gives {client} the records below the high watermark.', { client: request.client });
      return node.reply(request, log.slice(0, commitIndex).map(valueOf));
    }
    if (isUnderMinIsr(node)) {
      node.explain('{node} refuses {request}, because too few replicas are in sync.', { request });
      return node.redirect(request, null);
    }
    log.push({ term: partition.epoch, request });
    node.persist();
    node.explain('{node}, the leader, appends {value} at offset {offset}. The followers have yet to fetch it.', {
      value: valueOf(log.at(-1)!), offset: log.length - 1, title: 'Append',
    });
    if (!node.enabled('acks-all')) acknowledge(node, log.length - 1);
    advanceHighWatermark(node);
  },

  messages: {
    // At the leader. A fetch from an offset also confirms that the follower has all earlier records.
    Fetch(node, position, from) {
      const { partition, log, commitIndex, epochStart, fetched } = node.state;
      const { epoch, offset, lastEpoch } = position;
      if (!isLeader(node) || epoch !== partition.epoch) return;
      const endOffset = endOfEpoch(log, lastEpoch);
      const sharedEpoch = log[endOffset - 1]?.term ?? 0;
      if (node.enabled('leader-epochs') && (sharedEpoch < lastEpoch || endOffset < offset)) {
        node.explain('{node} sees from the leader epochs that the log of {from} has diverged.', { from });
        return node.send(from, { type: 'Diverged', position, endOffset, epoch: sharedEpoch }, `offset ${endOffset}`);
      }
      const records = log.slice(offset);
      const values = records.map(valueOf);
      node.explain(
        records.length > 0 ? '{from} {fetches|fetch} from offset {offset}, and {node} responds with {values}.'
        : offset > (fetched[from] ?? 0) ? 'The Fetch from {from} confirms its copy.'
        : null,
        { from, offset, values },
      );
      if (offset > (fetched[from] ?? 0)) fetched[from] = offset;
      if (offset >= log.length) node.setTimer(`lag-${from}`, REPLICA_LAG_MS);
      // A new leader's high watermark can be behind, so the follower also needs all of the earlier epochs.
      const mayJoin = !partition.isr.includes(from) && !partition.fenced.includes(from);
      if (mayJoin && offset >= commitIndex && offset >= epochStart) proposeIsr(node, [...partition.isr, from]);
      advanceHighWatermark(node);
      node.send(from, { type: 'Records', position, records, highWatermark: node.state.commitIndex }, values.join(', '));
    },

    // At a follower
    Records(node, { position, records, highWatermark }) {
      const { state } = node;
      if (!isCurrent(node, position)) return;
      state.log.push(...records);
      const commitIndex = Math.max(state.commitIndex, Math.min(highWatermark, state.log.length));
      if (records.length === 0 && commitIndex === state.commitIndex) return;
      state.commitIndex = commitIndex;
      node.persist();
      if (records.length === 0)
        return node.explain('{node} {learns|learn} that the high watermark is {highWatermark}.', {
          highWatermark, title: 'High watermark',
        });
      fetchRecords(node);
      node.explain('{node} {stores|store} {values} and {fetches|fetch} again, from offset {offset}.', {
        values: records.map(valueOf), offset: state.log.length,
      });
    },
    Diverged(node, { position, epoch, endOffset }) {
      if (!isCurrent(node, position)) return;
      truncate(node, Math.min(endOffset, endOfEpoch(node.state.log, epoch)));
      fetchRecords(node);
    },

    // At any broker
    Metadata(node, partition) {
      const { state } = node;
      if (partition.version <= state.partition.version) return node.explain(null);
      const isNewEpoch = partition.epoch > state.partition.epoch;
      Object.assign(state, { partition, proposedIsr: null });
      node.persist();
      node.explain(
        partition.leader === null ? '{node} {learns|learn} that there is no leader.'
        : isNewEpoch ? '{node} {learns|learn} that {leader} leads epoch {epoch}.'
        : '{node} {learns|learn} that the ISR is {isr}.',
        { ...partition },
      );
      if (isNewEpoch) assumeRole(node);
      if (isLeader(node)) advanceHighWatermark(node);
    },

    // At the controller
    Heartbeat(node, { version }, from) {
      const { partition } = node.state;
      node.setTimer(`session-${from}`, SESSION_TIMEOUT_MS);
      if (partition.fenced.includes(from)) {
        node.explain('The controller hears from {from} again.', { from });
        update(node, partition.isr, partition.fenced.filter((id) => id !== from));
      } else if (version < partition.version) node.send(from, { type: 'Metadata', ...partition });
    },
    AlterPartition(node, { version, isr }) {
      const { partition } = node.state;
      if (version === partition.version) update(node, isr, partition.fenced);
    },
  },

  timers: {
    fetch: fetchRecords,
    heartbeat(node) {
      const { partition: { version }, proposedIsr } = node.state;
      node.send(CONTROLLER, { type: 'Heartbeat', version });
      if (proposedIsr) node.send(CONTROLLER, { type: 'AlterPartition', version, isr: proposedIsr });
      node.setTimer('heartbeat', POLL_MS);
    },
    ...Object.fromEntries(BROKERS.map((id) => [`lag-${id}`, (node: Node) => dropLaggard(node, id)])),
    ...Object.fromEntries(BROKERS.map((id) => [`session-${id}`, (node: Node) => fence(node, id)])),
  },

  properties: {
    'Committed records survive'(servers) {
      for (const [id, { partition, log }] of Object.entries(servers)) {
        if (partition.leader !== id) continue;
        for (const [other, state] of Object.entries(servers)) {
          if (state.partition.epoch > partition.epoch) continue;
          const lost = committed(state).find((record, offset) => lacks(log, record, offset));
          if (lost) return `The leader ${id} lacks ${valueOf(lost)}, which ${other} knows to be committed.`;
        }
      }
      return true;
    },
    'Committed records have two copies'(servers) {
      // A broker that is down is not in `servers`, and may have the record on its disk.
      for (const state of Object.values(servers)) {
        for (const [offset, record] of committed(state).entries()) {
          const lacking = BROKERS.filter((id) => servers[id] && lacks(servers[id].log, record, offset));
          if (BROKERS.length - lacking.length < MIN_INSYNC_REPLICAS)
            return `${valueOf(record)} is committed, but ${lacking.join(' and ')} do not have it.`;
        }
      }
      return true;
    },
  },

  scenarios: {
    'The high watermark': {
      about: 'A record is committed and acknowledged when both followers have fetched past it.',
      plan: `
        50ms request c1>n1 send tea
        300ms request c2>n1 poll`,
      until: 1_000,
      expect: 'c2.1 = ok ["tea"]',
    },
    'An old leader truncates its log': {
      about: 'n1 crashes with a record that no follower has fetched, and removes it when it returns.',
      plan: `
        50ms request c1>n1 send tea
        90ms crash n1
        450ms request c2>n2 send coffee
        700ms restart n1
        1000ms request c2>n2 poll`,
      until: 1_500,
      expect: 'c2.2 = ok ["coffee"]',
    },
    'An unclean election': {
      about: 'Both in-sync replicas crash, and n3 becomes leader without a record that they had committed.',
      plan: `
        10ms crash n3
        350ms request c1>n1 send tea
        600ms crash n1
        600ms crash n2
        950ms restart n3
        1150ms request c2>n3 poll
        1250ms restart n1`,
      until: 2_000,
      off: ['clean-election'],
      violates: 'Committed records survive',
    },
  },
});

function valueOf({ request }: Entry): string {
  return request.command.replace(/^send /, '');
}

function committed({ log, commitIndex }: State): Entry[] {
  return log.slice(0, commitIndex);
}

/** A leader writes each offset once, so an offset and an epoch identify a record. */
function lacks(log: Entry[], record: Entry, offset: number): boolean {
  return log[offset]?.term !== record.term;
}

/** The offset that follows the last record of this epoch or an earlier one. */
function endOfEpoch(log: Entry[], epoch: number): number {
  return log.findLastIndex(({ term }) => term <= epoch) + 1;
}

function isLeader(node: Node): boolean {
  return node.state.partition.leader === node.id;
}

function assumeRole(node: Node): void {
  const { state } = node;
  if (isLeader(node)) {
    Object.assign(state, { epochStart: endOfEpoch(state.log, state.partition.epoch - 1), fetched: {} });
    for (const id of BROKERS) if (id !== node.id) node.setTimer(`lag-${id}`, REPLICA_LAG_MS);
  } else {
    if (!node.enabled('leader-epochs')) truncate(node, state.commitIndex);
    node.setTimer('fetch', 0);
  }
}

// The leader

function isUnderMinIsr(node: Node): boolean {
  return node.state.partition.isr.length < MIN_INSYNC_REPLICAS && node.enabled('min-insync-replicas');
}

function advanceHighWatermark(node: Node): void {
  const { state } = node;
  // The controller may already have approved the proposed ISR, so its members count too.
  const followers = [...state.partition.isr, ...(state.proposedIsr ?? [])].filter((id) => id !== node.id);
  const highWatermark = Math.min(state.log.length, ...followers.map((id) => state.fetched[id] ?? 0));
  const previous = state.commitIndex;
  if (previous >= state.log.length || isUnderMinIsr(node)) return;
  const replicas = BROKERS.filter((id) => id === node.id || followers.includes(id));
  const holders = replicas.filter((id) => id === node.id || (state.fetched[id] ?? 0) > previous);
  node.quorum(holders, replicas.length, replicas.length);
  if (highWatermark <= previous) return;
  node.explain('All in-sync replicas ({replicas}) have {values}, so the high watermark moves to {highWatermark}.', {
    replicas, values: state.log.slice(previous, highWatermark).map(valueOf), highWatermark, title: 'Commit',
  });
  state.commitIndex = highWatermark;
  node.persist();
  for (let offset = previous; offset < highWatermark; offset++) acknowledge(node, offset);
}

function acknowledge(node: Node, offset: number): void {
  const { term, request } = node.state.log[offset]!;
  node.decide(offset, request);
  if (term === node.state.partition.epoch) node.reply(request, `offset ${offset}`);
}

function dropLaggard(node: Node, follower: string): void {
  if (!isLeader(node)) return;
  const { isr } = node.state.partition;
  if (isr.includes(follower)) proposeIsr(node, isr.filter((id) => id !== follower));
  node.setTimer(`lag-${follower}`, REPLICA_LAG_MS);
}

function proposeIsr(node: Node, isr: string[]): void {
  const { state } = node;
  if (state.proposedIsr !== null) return;
  state.proposedIsr = isr.sort();
  node.persist();
  node.send(CONTROLLER, { type: 'AlterPartition', version: state.partition.version, isr }, `ISR ${isr.join(' ')}`);
  node.explain('{node} asks the controller to change the ISR to {isr}.', { isr });
}

// The followers

function positionOf({ state: { partition, log } }: Node): Position {
  return { offset: log.length, epoch: partition.epoch, lastEpoch: log.at(-1)?.term ?? 0 };
}

/** False for a response that arrives after the follower's log or leader has changed. */
function isCurrent(node: Node, { epoch, offset, lastEpoch }: Position): boolean {
  const now = positionOf(node);
  return epoch === now.epoch && offset === now.offset && lastEpoch === now.lastEpoch;
}

function fetchRecords(node: Node): void {
  const { leader } = node.state.partition;
  if (leader === null || leader === node.id) return;
  node.send(leader, { type: 'Fetch', ...positionOf(node) }, `offset ${node.state.log.length}`);
  node.setTimer('fetch', POLL_MS);
}

function truncate(node: Node, offset: number): void {
  const { state } = node;
  const removed = state.log.splice(offset);
  if (removed.length === 0) return;
  state.commitIndex = Math.min(state.commitIndex, offset);
  node.persist();
  node.explain('{node} truncates its log at offset {offset}, which discards {values}.', {
    offset, values: removed.map(valueOf), title: 'Truncate',
  });
}

// The controller

/** A broker whose session expires leaves the ISR, unless it is the last member. */
function fence(node: Node, broker: string): void {
  const { isr, fenced } = node.state.partition;
  if (fenced.includes(broker)) return;
  node.explain('The session of {broker} expires.', { broker });
  update(node, isr.length > 1 ? isr.filter((id) => id !== broker) : isr, [...fenced, broker]);
}

function update(node: Node, isr: string[], fenced: string[]): void {
  const { version, epoch, leader: current } = node.state.partition;
  const alive = BROKERS.filter((id) => !fenced.includes(id));
  const inSync = alive.filter((id) => isr.includes(id));
  const candidates = inSync.length > 0 || node.enabled('clean-election') ? inSync : alive;
  const leader = candidates.find((id) => id === current) ?? candidates[0] ?? null;
  if (leader !== null && !isr.includes(leader)) isr = [leader];
  node.state.partition = { version: version + 1, epoch: leader === current ? epoch : epoch + 1, leader, isr, fenced };
  node.persist();
  node.explain(
    leader === null ? 'No in-sync replica has a session, so there is no leader.'
    : leader === current ? 'The controller announces that the ISR is {isr}.'
    : inSync.includes(leader) ? 'The controller chooses {leader} from the ISR as the new leader.'
    : 'The controller makes {leader} the leader, although it was not in sync.',
    { leader, isr, title: 'Metadata' },
  );
  const label = leader === null || leader === current ? `ISR ${isr.join(' ')}` : `leader ${leader}`;
  node.send(alive, { type: 'Metadata', ...node.state.partition }, label);
}
