/** What comes of a manual delivery or disk sync. */
import { plural } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Counter } from '#model/stage-view.ts';
import { nodeList } from '#model/strings/en-phrases.ts';

const UNITS = {
  vote: 'vote',
  promise: 'promise',
  ack: 'acknowledgement',
  reply: 'response',
  lock: 'lock',
  server: 'server',
};

export const deliveries = {
  tally(node: NodeId, have: number, need: number, unit: Counter['unit'], voters: 'old' | 'new' | null): string {
    const count = need === 1 ? 'does not yet have the' : `has ${have === 0 ? 'none' : have} of the ${need}`;
    return `${node} ${count} ${plural(need, UNITS[unit])} that it needs${voters === null ? '' : ` from the ${voters} voters`}.`;
  },
  stillSyncing: 'It is still syncing its own copy to disk.',
  synced: (node: NodeId) => `${node} has synced its disk.`,
  withContent: (type: string, content: string) => (content === '' ? type : `${type} (${content})`),
  restartsTimer: (node: NodeId, from: NodeId, timer: string) =>
    `${node} hears from ${from} and restarts its ${timer.endsWith(' timer') ? timer : `timer “${timer}”`}.`,
  heardFrom: (node: NodeId, from: NodeId) => `${node} notes that ${from} is still responding.`,
  records: (node: NodeId, from: NodeId, message: string) => `${node} records ${from}’s ${message}.`,
  responds: (node: NodeId, to: NodeId, message: string) => `${node} responds to ${to} with ${message}.`,
  changesNothing: (node: NodeId, from: NodeId, message: string) => `${from}’s ${message} changes nothing at ${node}.`,
  outdated: (node: NodeId, from: NodeId, type: string, old: string, current: string) =>
    `${node} ignores ${from}’s ${type}. It is from ${old}, and ${node} is now in ${current}.`,
  heartbeat: 'Heartbeat',
  sendsHeartbeat: (node: NodeId, to: readonly NodeId[], willResend: boolean) =>
    `${node} sends a heartbeat to ${nodeList(to)}.${willResend ? ' With the next one, it will resend what is still unacknowledged.' : ''}`,
  keepsState: (node: NodeId, from: NodeId, message: string) => `${node}’s state is unchanged by ${from}’s ${message}.`,
};
