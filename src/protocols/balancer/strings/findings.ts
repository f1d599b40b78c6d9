/** The sentences with which a measured run explains its errors. */
import type { PoolServer } from '#balancing/pool.ts';
import { formatNumber, groupedQuantity, joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import type { ServerTraffic } from '#model/load/traffic.ts';
import type { NoRetryReason } from '#protocols/shared/proxy/node/notes.ts';

const time = (millis: Millis): string =>
  millis < 1_000 ? `${formatNumber(millis)} ms` : `${formatNumber(millis / 1_000)} s`;
const rate = (perSecond: number): string => formatNumber(Number(perSecond.toFixed(perSecond < 10 ? 1 : 0)));
const rejected = (count: number): string => `The balancer rejected ${groupedQuantity(count, 'request')}`;

const describeNoRetries = (names: SettingNames): { readonly [reason in NoRetryReason]: string } => ({
  'not-listed': `of a kind that it does not retry (${names.name('retryOn')})`,
  'not-idempotent': `of POST requests that may have run (${names.name('retryNonIdempotent')})`,
  'no-tries-left': `after the last permitted attempt (${names.name('tries')})`,
  'retry-timeout': `after the time for retries (${names.name('retryTimeout')})`,
  budget: `with no retry budget left (${names.name('retryBudget')})`,
});

interface Overloaded {
  readonly label: string;
  readonly sent: number;
  readonly served: number;
}

interface Stage {
  readonly stage: 'connect' | 'response' | 'queue';
  readonly count: number;
  readonly limit: Millis;
}

const total = (servers: readonly Overloaded[], figure: 'sent' | 'served'): number =>
  servers.reduce((sum, one) => sum + one[figure], 0);

export const findingStrings = defineStrings('balancerFindings', {
  overloaded(servers: readonly Overloaded[]): string {
    const mean = (figure: 'sent' | 'served') => rate(total(servers, figure) / servers.length);
    const figures = `sent ${mean('sent')} requests per second and could serve only ${mean('served')}`;
    const names = joinList(servers.map(({ label }) => label));
    return servers.length === 1
      ? `${names} was over its capacity: it was ${figures}.`
      : `${names} were over their capacity: on average, each was ${figures}.`;
  },
  overCapacity: (servers: readonly Overloaded[]) =>
    `because ${plural(servers.length, 'it', 'they')} got ${rate(total(servers, 'sent'))} requests per second and could serve ${rate(total(servers, 'served'))}`,
  fellBehind(servers: readonly (ServerTraffic & { readonly label: string })[]): string {
    const tries = servers.reduce((sum, one) => sum + one.backlogTimeouts, 0);
    const longest = Math.max(...servers.map((one) => one.longestBacklog));
    return `${joinList(servers.map(({ label }) => label))} fell behind: ${groupedQuantity(tries, 'try', 'tries')} timed out there while a queue held up to ${groupedQuantity(longest, 'request')}.`;
  },
  noServer: (count: number, states: readonly string[]) =>
    `${rejected(count)} because no server was available: ${states.join('; ')}.`,
  serversWere: (nodes: readonly string[], reasons: string) =>
    `${joinList(nodes)} ${plural(nodes.length, 'was', 'were')} ${reasons}`,
  either: (reasons: readonly string[]) => joinList(reasons, 'or'),
  ejected: ({ maxFails, failTimeoutMs }: PoolServer, isNginx: boolean, names: SettingNames) =>
    isNginx
      ? `ejected by max_fails=${maxFails} for fail_timeout=${failTimeoutMs % 1_000 === 0 ? `${failTimeoutMs / 1_000}s` : `${failTimeoutMs}ms`}`
      : `ejected by the circuit breaker (${names.entry('maxFails', maxFails)}) for at least ${time(failTimeoutMs)}`,
  unavailable: {
    'marked-down': 'marked down by health checks',
    disabled: 'disabled, draining or without weight',
    full: 'at the connection limit',
    tried: 'passed over after an earlier try',
  },
  rejected: {
    'queue-full': (count: number) => `${rejected(count)} because its queue was full.`,
    'queue-timeout': (count: number) => `${rejected(count)} that found no free connection within the queue timeout.`,
    'too-many-requests': (count: number) =>
      `${rejected(count)} because it had reached the lab’s limit of open requests.`,
  },
  notRetried(reasons: readonly (readonly [NoRetryReason, number])[], isTcp: boolean, names: SettingNames): string {
    const parts = reasons.map(
      ([reason, count]) => `${groupedQuantity(count, 'failure')} ${describeNoRetries(names)[reason]}`,
    );
    const hint = isTcp && reasons.some(([reason]) => reason === 'not-listed');
    return `The balancer passed on ${joinList(parts)}.${hint ? ' In TCP mode, only a failed connect can be retried.' : ''}`;
  },
  cutShort(stages: readonly Stage[], clientTimeout: Millis, clientDeadline: Millis, names: SettingNames): string {
    const count = stages.reduce((sum, one) => sum + one.count, 0);
    const timeouts = joinList(
      stages.map(({ stage, limit }) => `${stage} timeout of ${time(limit)}`),
      'or',
    );
    const own = `${names.name('clientTimeout')} (${time(clientTimeout)})`;
    const settings = clientDeadline > 0 ? `${own} or ${names.name('clientDeadline')} (${time(clientDeadline)})` : own;
    return `Clients gave up on ${groupedQuantity(count, 'attempt')} before the balancer’s ${timeouts} had expired. That was decided by the setting ${settings}, which is not part of a balancer’s configuration. Raise it to see what the balancer does.`;
  },
  repeatedWrites: (count: number) =>
    `${groupedQuantity(count, 'POST request was', 'POST requests were')} executed more than once.`,
  unmarked: (count: number) =>
    `Only the first ${LOAD_LIMITS.healthMarks} changes of servers’ health are marked. There were ${formatNumber(count)} more.`,
});
