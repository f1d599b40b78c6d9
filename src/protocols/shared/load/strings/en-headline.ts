/** The English headlines of runs under load. Texts without a full stop are clauses, which `rest` completes. */
import { capitalise, formatNumber, groupedQuantity, joinList, percent, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { ServiceFacts } from '#model/load/load-headline.ts';
import { MOST_OUTAGES, type Outage, type OutageCause, type Stop } from '#model/load/outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

const MOST_NAMED = 4;

const rounded = (value: number) => formatNumber(value < 10 ? Math.round(10 * value) / 10 : Math.round(value));
const time = (ms: Millis) => (ms < 1_000 ? `${Math.round(ms)} ms` : `${formatNumber(Math.round(ms / 100) / 10)} s`);
const instant = (at: Millis) => `${formatNumber(at / 1_000)} s`;
const errorShare = (share: number) =>
  share > 0.99 && share < 1 ? 'over 99%' : share < 0.001 ? 'under 0.1%' : percent(share);
const names = (nodes: readonly string[]) =>
  joinList(nodes.length <= MOST_NAMED ? nodes : [...nodes.slice(0, 2), `${nodes.length - 2} others`]);

function wasFor(count: number, state: string, length: Millis, isOngoing: boolean): string {
  if (isOngoing && length === 0) return `${plural(count, 'is', 'are')} ${state}`;
  return `${isOngoing ? plural(count, 'has been', 'have been') : plural(count, 'was', 'were')} ${state} for ${time(length)}`;
}

const PARTS = { shard: 'shard', balancers: 'balancer', routers: 'router', servers: 'server', clients: 'client' };

/** Throughout the lab, a node is "down" only if it has crashed. */
function outageState({ part, cause, isWritesOnly }: Outage): string {
  if (isWritesOnly) return 'read-only';
  return part === 'shard' || cause === 'crashed' ? 'down' : 'unavailable';
}

function outageCause({ part, nodes, running, cause, isOngoing }: Outage): string {
  const { length } = nodes;
  const they = part === 'shard' ? plural(length, 'its only copy', 'all its copies') : plural(length, 'it', 'they');
  const is = isOngoing ? 'is' : 'was';
  const are = plural(length, is, isOngoing ? 'are' : 'were');
  const has = isOngoing ? 'has' : 'had';
  const causes: { readonly [cause in OutageCause]: string } = {
    crashed: `${they} crashed`,
    paused: `${they} ${are} paused`,
    unreachable: `${they} ${are} cut off by the network`,
    'out-of-pool': `${they} ${are} out of the balancer’s pool`,
    failing: `${they} failed every request`,
    mixed: `${they} ${are} ${running === 0 ? 'crashed or paused' : 'unavailable for different reasons'}`,
    'no-majority': `${running} of ${length} copies is not a majority`,
    split: 'the network left no majority of its copies connected',
    'no-replica': `${running} of ${length} copies is too few for a synchronous commit`,
    'no-monitor': `it ${has} no working primary, and no monitor to promote one`,
    'leader-crashed': 'its leader crashed',
    'leader-paused': 'its leader was paused',
    'leader-cut-off': 'its leader was cut off by the network',
    'no-leader': `it ${has} no leader`,
  };
  return `because ${causes[cause]}`;
}

function harm({ begun, refused, failed, unknown, waiting, outages }: ServiceFacts): string {
  const errors = refused + failed + unknown;
  if (errors === 0) return `${groupedQuantity(waiting, 'request is', 'requests are')} still waiting`;
  const silence = outages.some(({ part }) => part === 'clients') ? 'got no response' : 'timed out';
  const ending =
    errors === unknown ? silence : errors === refused ? `${plural(errors, 'was', 'were')} rejected` : 'failed';
  const more = waiting > 0 ? `, with ${formatNumber(waiting)} more still waiting` : '';
  return `${groupedQuantity(errors, 'request')} (${errorShare(errors / begun)}) ${ending}${more}`;
}

const fell = (before: number, worst: number) =>
  `throughput fell from ${rounded(before)} to ${rounded(worst)} per second`;

const WRONG: { readonly [property: string]: readonly [noun: string, state: string] } = {
  AcknowledgedWritesSurvive: ['acknowledged write', 'lost'],
  NoStaleReads: ['read', 'stale'],
  NoLostUpdates: ['update', 'lost'],
  FilesReadBackIntact: ['file', 'read back damaged'],
  NoDanglingReferences: ['chunk reference', 'lost'],
  RestoredStateExisted: ['restored value', 'inconsistent'],
};

export const headlineStrings = defineStrings('load-headline', {
  rest: (clause: string | null): string => (clause === null ? '.' : `, ${clause}.`),
  and: (clause: string) => `and ${clause}`,

  wrong(property: string, count: number): string {
    const [noun, state] = WRONG[property] ?? ['response', 'invalid'];
    return `${groupedQuantity(count, noun)} ${plural(count, 'was', 'were')} ${state}`;
  },
  permitted: (condition: string) => `which can happen ${condition}`,
  notPermitted: 'which violates a guarantee of this design',
  violated: (title: string) => `The property “${title}” was violated`,
  restored: (count: number) => `A restore brought back ${groupedQuantity(count, 'lost write')}.`,
  correct: 'No read was stale, and no write was lost.',

  outage(outage: Outage): string {
    const { part, name, nodes, from, to, isOngoing } = outage;
    const all = nodes.length === 2 ? `Both ${part}` : `All ${nodes.length} ${part}`;
    const subject = name === null ? all : `${capitalise(PARTS[part])} ${name}`;
    return `${subject} ${wasFor(name === null ? nodes.length : 1, outageState(outage), to - from, isOngoing)}`;
  },
  outageCause,
  outageOver: ({ part, name }: Outage) =>
    `${name === null ? `At least one ${PARTS[part]}` : `${capitalise(PARTS[part])} ${name}`} is available again.`,
  outageLabel: (outage: Outage) =>
    `${outage.name ?? capitalise(outage.part)} ${outageState(outage)} for ${time(outage.to - outage.from)}`,
  period: ({ from, to, isOngoing }: Outage, sentence: string) =>
    `${isOngoing ? `Since ${instant(from)}` : `From ${instant(from)} to ${instant(to)}`}: ${sentence}`,
  moreOutages(outages: readonly Outage[]): string {
    const parts = new Set(outages.map(({ name, part }) => name ?? `the ${part}`));
    const ongoing = outages.filter(({ isOngoing }) => isOngoing).length;
    const count = `${outages.length >= MOST_OUTAGES - 1 ? 'at least ' : ''}${outages.length}`;
    return `There were also ${count} outages of ${names([...parts])}${ongoing > 0 ? `, and ${groupedQuantity(ongoing, 'has', 'have')} not ended` : ''}.`;
  },
  stop: ({ nodes, how, length, isOngoing }: Stop): string =>
    length === 0 && !isOngoing && how === 'crash'
      ? `${names(nodes)} restarted`
      : `${names(nodes)} ${wasFor(nodes.length, how === 'crash' ? 'down' : 'paused', length, isOngoing)}`,
  stopped: ({ nodes, how }: Stop) =>
    `${names(nodes)} ${how === 'pause' ? `${plural(nodes.length, 'was', 'were')} paused` : 'crashed'}`,
  planLines: (lines: readonly { readonly line: string; readonly at: Millis }[]) =>
    names(lines.map(({ line, at }, index) => `“${line}”${lines[index + 1]?.at === at ? '' : ` at ${instant(at)}`}`)),
  after: (cause: string, effect: string) => `After ${cause}, ${effect}`,
  overlapped: (lines: string) => `This overlapped with ${lines}.`,
  fell,
  dropped: (before: number, worst: number) => capitalise(fell(before, worst)),

  overloaded: (nodes: readonly NodeId[], isHarmful: boolean) =>
    `${nodes.length === 0 ? 'The system' : names(nodes)} ${nodes.length > 1 ? 'were' : 'was'} ${isHarmful ? 'overloaded' : 'saturated'}`,
  alsoOverloaded: (nodes: readonly NodeId[]) => `${nodes.length === 1 ? nodes[0] : 'The system'} was also overloaded.`,
  slowed: (factor: number, length: Millis) => `after running ${formatNumber(factor)} times slower for ${time(length)}`,
  shed: (count: number) => `and turned away ${groupedQuantity(count, 'attempt')}`,
  queued: (longest: number) => `with a queue of up to ${groupedQuantity(longest, 'request')}`,

  harm,
  afterLines: (lines: string) => `after ${lines}`,
  untraced: (count: number) => `${groupedQuantity(count, 'error')} cannot be traced to a single fault.`,
  inAll: (total: string) => `In the whole run, ${total}.`,
  noneFailed: (slowest: Millis) => `No request failed, and the slowest took ${time(slowest)}.`,
  speed: (throughput: number, offered: number | null, p99: Millis) =>
    `Throughput was ${rounded(throughput)} per second${offered === null ? '' : ` under a load of ${rounded(offered)}`}, with a p99 of ${time(p99)}.`,
  served: (throughput: number) =>
    `${rounded(throughput)} ${plural(Number(rounded(throughput)), 'request')} per second succeeded`,
  withP99: (p99: Millis) => `with a p99 latency of ${time(p99)}`,
  nothingYet: 'No request has finished yet',
  onlyInWarmUp: 'No request has finished since the warm-up',
  cutShort: (at: Millis) => `The run stopped early, at ${instant(at)}.`,
});

export type HeadlineStrings = typeof headlineStrings.en;
