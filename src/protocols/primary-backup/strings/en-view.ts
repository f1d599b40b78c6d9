/** The English labels of nodes, messages and panels. */
import { formatNumber, joinList, plural, quantity } from '#base/english.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Branch } from '#protocols/primary-backup/node/state.ts';
import type { Lost } from '#protocols/primary-backup/verify/observer.ts';
import { INAPPLICABLE } from './en-notes.ts';
import { causeText, REASONS } from './en-properties.ts';

/** The fewest and the most acknowledged writes that are lost if `node` is the primary from now on. */
interface Loss {
  readonly node: NodeId;
  readonly least: number;
  readonly most: number;
}

/** The most lost writes that a sentence names. */
const MAX_NAMED = 4;

const range = (least: number, most: number): string =>
  least === most ? String(most || 'none') : least === 0 ? `up to ${most}` : `${least} to ${most}`;

function failover(primary: NodeId | null, losses: readonly Loss[], hasLost: boolean): string {
  const opening = primary === null ? 'There is no primary. If a replica takes over now,' : `If ${primary} fails now,`;
  const [least, most] = [Math.min(...losses.map((loss) => loss.least)), Math.max(...losses.map((loss) => loss.most))];
  if (most === 0) return `${opening} no ${hasLost ? 'further ' : ''}acknowledged writes are lost.`;
  const writes = (amount: string, count: number) =>
    `${amount === 'none' ? 'no' : amount} ${hasLost ? 'further ' : ''}acknowledged ${plural(count, 'write')}`;
  const groups = Map.groupBy(losses, (loss) => range(loss.least, loss.most));
  if (groups.size === 1) {
    const lost = `${opening} ${writes(range(least, most), most)} ${plural(most, 'is', 'are')} lost`;
    return least === most ? `${lost}.` : `${lost}, depending on which messages arrive in time.`;
  }
  const cases = [...groups].map(([amount, group], i) => {
    const nodes = joinList(
      group.map(({ node }) => node),
      'or',
    );
    return i === 0 ? `promoting ${nodes} loses ${writes(amount, group[0]!.most)}` : `${nodes} loses ${amount}`;
  });
  return `${primary === null ? 'There is no primary. The loss' : `${opening} the loss`} depends on the replica: ${cases.join('; promoting ')}.`;
}

function splitBrain(losses: readonly Loss[]): string {
  const primaries = `${joinList(losses.map(({ node }) => node))} ${losses.length > 2 ? 'all' : 'both'} consider themselves the primary.`;
  if (losses.every(({ most }) => most === 0)) return `${primaries} So far, each has every acknowledged write.`;
  const cases = losses.map(({ node, least, most }, i) =>
    i > 0
      ? `${node} loses ${range(least, most)}`
      : `${node} loses ${most === 0 ? 'no' : range(least, most)} acknowledged ${plural(most, 'write')}`,
  );
  return `${primaries} Keeping ${cases.join('; keeping ')}.`;
}

function whyPossible({ reason, fault }: Lost): string {
  if (reason === null) return 'The settings were meant to prevent this.';
  if (reason === 'empty-disk') return `This can happen after ${fault!.node} restarts with an empty disk.`;
  if (reason === 'older-disk') return `This can happen after ${fault!.node} restarts from an older copy of its disk.`;
  return `This can happen ${REASONS[reason]}.`;
}

function whyLost(write: Lost, them = 'it'): string {
  const { node, primary, cause } = write;
  return `${node} acknowledged ${them}, but ${causeText(primary, cause, them)}. ${whyPossible(write)}`;
}

export const englishView = {
  none: 'none',
  logs: 'Logs',
  lost: 'Lost',
  heartbeat: 'heartbeat',
  roles: { primary: 'primary', oldPrimary: 'old primary', replica: 'replica', monitor: 'monitor', down: 'down' },
  degraded: 'primary, now\nasynchronous',
  blocked: { diverged: 'diverged', 'log-removed': 'needs a copy', 'rewind-failed': 'rewind failed' },
  links: { streaming: 'streaming', connecting: 'connecting', closed: 'closed', stopped: 'disconnected' },
  /** `syncState` is PostgreSQL's own word, such as 'potential'. */
  lag: (entries: number, age: Millis, syncState: string | null) => {
    const time = age < 1_000 ? `${age} ms` : `${(age / 1_000).toFixed(1)} s`;
    const details = [age > 0 && time, syncState].filter(Boolean).join(', ');
    return `${entries === 0 ? 'up to date' : `${entries} behind`}\n${details}`.trimEnd();
  },
  entry: (command: string, op: string | null) => (op === null ? command : `${command} (${op})`),
  emptyEntry: 'an entry without a command',
  forecast: {
    notStarted: 'The servers have not started yet.',
    failover,
    stuck: (primary: NodeId | null, unreplicated: number) =>
      [
        primary === null
          ? 'There is no primary, and no replica can take over.'
          : `If ${primary} fails now, no replica can take over.`,
        ...(unreplicated === 0
          ? []
          : [
              `${quantity(unreplicated, 'acknowledged write is', 'acknowledged writes are')} on no ${primary === null ? '' : 'other '}server.`,
            ]),
      ].join(' '),
    splitBrain,
  },
  loss: (commands: readonly string[], first: Lost) => {
    const named = commands.slice(0, MAX_NAMED).map((command) => `“${command}”`);
    const others = commands.length - named.length;
    return `Lost: ${joinList(others > 0 ? [...named, `${others} more`] : named)}. ${whyLost(first, plural(commands.length, 'it', 'them'))}`;
  },
  otherLosses: (count: number) => `${quantity(count, 'other write')} ${plural(count, 'was', 'were')} also lost.`,
  staleRead: (replica: NodeId, key: string, at: Millis, read: number, newer: number) =>
    `Stale read: at ${formatNumber(at)} ms, ${replica} returned the old value of ${key} from position ${read}. The primary had already acknowledged position ${newer}.`,
  whyLost: (write: Lost) => whyLost(write),
  whyPossible,
  whyIgnored: INAPPLICABLE,
  caughtUp: (by: 'log' | 'snapshot', bytes: number) => `${by}, ${formatNumber(bytes)} bytes`,
  branch: ({ epoch, start }: Branch) => `epoch ${epoch} from ${start}`,
  position: (index: number, epoch: number) => `position ${index}, epoch ${epoch}`,
  snapshot: (data: string, index: number) => `${data} at position ${index}`,
  fields: {
    epoch: 'epoch',
    primary: 'primary',
    received: 'received up to',
    synced: 'synced up to',
    applied: 'applied up to',
    store: 'data',
    link: 'connection',
    rolledBack: 'rolled back',
  },
  labels: {
    Follow: 'follow',
    CatchUp: 'catch up',
    Snapshot: 'snapshot',
    Reject: 'rejected',
    Append: 'log',
    Ack: 'ack',
    Announce: 'announcement',
    Ping: 'ping',
    Pong: 'pong',
    RequestVote: 'vote?',
    Vote: 'vote',
    Promote: 'promote',
    RequestEpoch: 'may I take over?',
    Takeover: 'take over',
    Hello: 'who is primary?',
    HelloReply: ({ primary }: { readonly primary: NodeId | null }) =>
      primary === null ? 'no primary' : `${primary} is primary`,
    Watch: 'watch',
    Cancel: 'cancel',
    WriteError: 'error',
  },
  panels: {
    lost: { title: 'Lost writes', empty: 'No failover or restart has lost an acknowledged write.' },
    servers: { title: 'Replication', empty: 'No server is running.' },
  },
  columns: {
    operation: 'operation',
    command: 'command',
    why: 'why',
    server: 'server',
    role: 'role',
    received: 'received',
    synced: 'synced',
    applied: 'applied',
    catchUp: 'last catch-up',
  },
  legend: {
    leading: 'primary',
    following: 'replica',
    seeking: 'running a failover',
    learning: 'monitor',
  },
};

export type ViewStrings = typeof englishView;
