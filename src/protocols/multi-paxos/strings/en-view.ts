/** English labels for nodes, messages, panels and the legend. */
import { quantity } from '#base/english.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import { slots } from './en-sentences.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LegendMark } from '#model/view.ts';

type Nodes = readonly NodeId[];

export const englishView = {
  none: '–',
  roles: {
    follower: 'follower',
    preparing: 'preparing',
    leading: 'leader',
    proposing: 'proposer',
    nonMember: 'learner',
    down: 'down',
  },
  fields: {
    ...asTyped(
      'promised',
      'accepted',
      'snapshot',
      'role',
      'ballot',
      'leader',
      'commitUpTo',
      'applied',
      'nextSlot',
      'proposals',
      'reported',
      'members',
    ),
    round: 'highest own ballot',
    promises: 'per-slot promises',
    decided: 'decided out of order',
    prepared: 'promised by',
    queue: 'queued commands',
    own: 'proposed for clients',
    store: 'state machine',
    reads: 'pending reads',
    lease: 'lease start',
    heardAt: 'last heard from a leader at',
  },
  labels: {
    Prepare: 'prepare',
    PrepareReply: 'promise',
    Accept: 'accept',
    AcceptReply: 'accepted',
    Nack: 'refused',
    Commit: 'decided',
    Heartbeat: 'heartbeat',
    HeartbeatReply: 'heartbeat',
    CatchUp: 'catch up',
    Entries: 'entries',
    InstallSnapshot: 'snapshot',
  },
  panels: {
    matrix: { title: 'Slots', empty: 'No value has been proposed yet.' },
    ladder: { title: 'Ballots', empty: 'No ballot has been prepared yet.' },
    leader: { title: 'Open proposals', empty: 'There are no open proposals.' },
    sessions: { title: 'Sessions', empty: 'No running server has any sessions.' },
    stores: { title: 'State machines', empty: 'No command has been executed yet.' },
    cost: { title: 'Cost', empty: 'No server is up.' },
  },
  columns: {
    ...asTyped('slot', 'value', 'ballot', 'session', 'client', 'server', 'contents', 'messages'),
    acks: 'promised or accepted by',
    lastSeq: 'last command',
    result: 'result',
    applied: 'executed',
    rung: 'per command',
    roundTrips: 'round trips',
    forcedWrites: 'fsyncs',
    answer: 'client latency',
  },
  cells: {
    noop: 'no-op',
    config: 'config',
    register: '+',
    vote: (slot: number, ballot: string, value: string) => `slot ${slot}: accepted “${value}” in ballot ${ballot}`,
    known: (slot: number, value: string) => `slot ${slot}: “${value}” is decided`,
  },
  snapshot: (upTo: number) => `snapshot up to slot ${upTo}`,
  matrix: {
    corner: 'slot',
    chosen: (slot: number, ballot: string, value: string, voters: Nodes) =>
      `slot ${slot}: “${value}” is chosen, accepted by ${list(voters)} in ballot ${ballot}`,
    promised: (ballot: string) => `promised ballot ${ballot}`,
    promisedSlot: (ballot: string) => `promised ballot ${ballot} for the latest slot; each slot has its own promise`,
    forced: (slot: number, from: NodeId, ballot: string, leader: NodeId) =>
      `${from}’s vote in ballot ${ballot} was reported to ${leader} for slot ${slot}`,
    configuration: (members: Nodes, from: number, until: number | null) =>
      `${list(members)} decide slots ${until === null ? `from ${from} on` : `${from} to ${until}`}`,
    next: (members: Nodes, from: number) => `${list(members)} decide slots from ${from} on`,
    window: (node: NodeId, used: number, window: number, first: number) =>
      used === 0
        ? `${node} has no open slots; the next is slot ${first}`
        : `${node} has ${used} of at most ${quantity(window, 'slot')} open, from slot ${first} on`,
    stuck: (node: NodeId, hole: number, decided: readonly number[]) =>
      `${node} has the decision for ${slots(decided)}, but slot ${hole} is still open`,
    behind: (node: NodeId, knows: number, decided: number) =>
      `${node} has decisions up to slot ${knows}; others have them up to slot ${decided}`,
  },
  ladder: {
    rung: (by: NodeId, ballot: string, slot: number | null) =>
      slot === null ? `${by} with ballot ${ballot}, for all slots` : `${by} with ballot ${ballot}, for slot ${slot}`,
    marks: { promised: 'promised', accepted: 'accepted', refused: 'refused', silent: 'no reply' },
    anyValue: 'any value',
    onlyValue: (value: string) => `only ${value}`,
    forced: (numbers: readonly number[]) =>
      numbers.length > 4
        ? `the reported values in ${numbers.length} slots`
        : `the reported values in ${slots(numbers)}`,
    leads: (node: NodeId, ballot: string) => `${node} is the leader with ballot ${ballot}`,
    nobody: 'there is no leader',
    perSlot: 'every slot has its own ballots',
  },
  cost: {
    measured: (commands: number) =>
      commands === 0 ? 'in this run: nothing decided yet' : `in this run: ${quantity(commands, 'command')}`,
    theory: (rung: string, current: boolean, thrifty: boolean) =>
      `${current ? 'theory (this variant)' : 'theory'}: ${rung}${thrifty ? ', thrifty' : ''}`,
    variants: {
      basic: 'basic, one Paxos instance per slot',
      leader: 'leader, the same without duels',
      multi: 'multi, phase 1 once for all slots',
      pipelined: 'pipelined, several slots at once',
      full: 'full, decisions piggybacked',
    },
    upkeep: 'in this run, overhead: heartbeats and catch-up',
    trips: (count: number) => `${count} round trips`,
    millis: (value: string) => `${value} ms`,
  },
  legend: {
    leading: 'leader',
    following: 'follower',
    seeking: 'preparing a ballot, or proposing',
    learning: 'learner: not a member, learns decisions only',
    promised: 'highest ballot that the server has promised',
    force: 'a vote that was reported to a proposer for its slot',
    accepted: 'accepted by this server',
    chosen: 'chosen, but this server does not know yet',
    learned: 'decided, and known to this server',
    applied: 'decided, and executed by this server',
    doomed: 'accepted or learned, but another value is chosen',
    refused: 'refused',
    silent: 'no reply yet',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
