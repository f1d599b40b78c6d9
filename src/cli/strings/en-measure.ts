/** The command line's texts for measured runs. They are loaded only by the commands that measure. */
import { formatNumber, groupedQuantity, joinList, percent } from '#base/english.ts';
import type { Latency, RequestCounts } from '#library/measure-types.ts';

const figures = (latency: Latency) =>
  `${(['mean', 'p50', 'p95', 'p99', 'max'] as const).map((name) => `${name} ${formatNumber(latency[name])}`).join(', ')} ms`;

export const measureEnglish = {
  notARate: (flag: string, text: string) => `${flag}: '${text}' is not a rate above zero; write 100 or 100/s`,
  rateTooHigh: (flag: string, text: string, limit: number) =>
    `${flag}: ${text} is above the limit of ${formatNumber(limit)} requests per second`,
  notASweep: (text: string) => `--sweep: '${text}' is not valid; write rate, rate=50,80,120 or rate=50..150:25`,
  sweepLength: (limit: number) => `--sweep needs from 1 to ${limit} rates, and a range must go upwards`,
  conflict: (a: string, b: string) => `--${a} and --${b} cannot be used together`,
  noVariants: (names: readonly string[]) =>
    `--variants needs a --scenario that has variants${names.length === 0 ? '' : `: ${joinList(names, 'or')}`}`,
  progress: (done: number, until: number) =>
    `measured ${formatNumber(done / 1_000)} of ${formatNumber(until / 1_000)} s`,
  batchProgress: (done: number, runs: number, share: number) =>
    `measured ${formatNumber(done)} of ${groupedQuantity(runs, 'run')} (${Math.floor(share * 100)}%)`,
  stepsIgnored: (actions: number) =>
    `a measured run cannot repeat actions on single messages or timers, so it leaves out ${groupedQuantity(actions, 'manual action')} of the saved run`,
  sweepAndLoad: (line: string) => `--sweep sets the load of each run, so the plan cannot; remove "${line}"`,
  sweepAndSetting: (key: string) => `--sweep sets a steady open load in each run; remove --set ${key}`,
  sweepReplaces: (lines: readonly string[]) =>
    `The sweep sets the load of each run, so it left out "${lines.join('; ')}" from the scenario’s plan.`,
  title: (name: string, load: string, duration: string, warmUp: string | null, seed: number, seeds: number) =>
    `${name}: ${load}; ${duration} ${warmUp === null ? 'without a warm-up' : `including a warm-up of ${warmUp}`}; ${seeds === 1 ? `seed ${seed}` : `seeds ${seed} to ${seed + seeds - 1}`}`,
  heads: {
    result: 'result',
    requests: 'requests',
    responses: 'responses',
    balancer: 'balancer',
    errors: 'errors',
    health: 'health',
    cause: 'cause',
    throughput: 'throughput',
    latency: 'latency',
    intended: 'corrected',
    warning: 'warning',
    theory: 'theory',
    checksum: 'checksum',
  },
  requests: ({ begun, sent, ok, refused, failed, unknown, open }: RequestCounts) =>
    `${formatNumber(begun)} begun: ${Object.entries({ ok, refused, failed, 'timed out': unknown, 'still open': open })
      .map(([name, count]) => `${formatNumber(count)} ${name}`)
      .join(', ')}${sent === begun ? '' : `; ${groupedQuantity(sent, 'attempt')}`}`,
  throughput: (rate: number) => `${groupedQuantity(rate, 'successful request')} per second`,
  latency: (latency: Latency, errors: number) =>
    `${figures(latency)} (${errors === 0 ? 'no errors' : `leaves out the ${percent(errors, 1)} of requests that did not succeed`})`,
  intendedLatency: (latency: Latency) => `${figures(latency)} (from when each request should have been sent)`,
  noLatency: 'none, because no request succeeded after the warm-up',
  unguaranteed: (properties: readonly string[]) => `${joinList(properties)} (not guaranteed)`,
  checksum: (checksum: string, events: number) => `${checksum} after ${groupedQuantity(events, 'event')}`,
  percent: (share: number) => percent(share, 1),
  serverHeads: ['server', 'busy', 'served', 'wasted', 'rejected', 'mean queue'],
  failedHead: 'failed',
  health: (shown: readonly string[], all: number) =>
    `${shown.join(', ')}${all > shown.length ? `, and ${groupedQuantity(all - shown.length, 'more change')}` : ''}`,
  figureHeads: ['ok/s', 'errors', 'mean ms', 'p50', 'p95', 'p99'],
  original: 'original',
  variant: 'variant',
  or: ', or ',
  rate: 'rate',
  predicted: 'mean in theory',
  sweepLoad: 'open loop',
};
