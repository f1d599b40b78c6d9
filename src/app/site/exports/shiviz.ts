/**
 * Exports a run as a ShiViz log. Each event has a line of text and a line `host {vector clock}`. Network events get
 * their own host. As in any ShiViz file, the first line is the regular expression that parses the log, and the second
 * is the execution delimiter, which is empty here. Both lines can be pasted along with the log.
 */
import { explainRefusal } from '#model/strings/strings.ts';
import { DEFAULT_EXPRESSION } from '#checks/traces/expressions.ts';
import { messageText, placeOf, type Event, type Format, type Run } from './events.ts';
import { exportStrings } from './strings/en.ts';

/** Maps each host to the number of its events that are known. */
type VectorClock = { readonly [host: string]: number };

const NETWORK = 'network';

export const shiviz: Format = function* (run) {
  const clocks = new Map<string, VectorClock>();
  /** Vector clocks by event number, used when a message sent in that event is received. */
  const bySeq = new Map<number, VectorClock>();
  yield DEFAULT_EXPRESSION;
  yield '';
  for (const event of run.events) {
    const host = placeOf(event) ?? NETWORK;
    const own = clocks.get(host) ?? {};
    const { packet, node } = event.moment;
    const known = packet !== null && node !== null ? merged(own, bySeq.get(packet.seq) ?? {}) : own;
    const clock = { ...known, [host]: (own[host] ?? 0) + 1 };
    clocks.set(host, clock);
    if (event.sent.length > 0) bySeq.set(event.seq, clock);
    yield line(run, event);
    yield `${host} ${JSON.stringify(clock)}`;
  }
};

function merged(own: VectorClock, other: VectorClock): VectorClock {
  const hosts = [...new Set([...Object.keys(own), ...Object.keys(other)])];
  return Object.fromEntries(hosts.map((host) => [host, Math.max(own[host] ?? 0, other[host] ?? 0)]));
}

/**
 * Returns the event's line. Its second word must not start with a brace, or the parser would mistake it for a clock.
 */
function line(run: Run, { moment, choice, sent, violated, excused }: Event): string {
  const { world, packet, refused } = moment;
  const parts = [`${world.now}ms ${choice}${packet === null ? '' : ` ${messageText(run, packet)}`}`];
  if (refused !== null) parts.push(exportStrings[run.language].refused(explainRefusal(refused, run.language)));
  if (sent.length > 0) {
    const messages = sent.flat().map((one) => `${one.id} ${messageText(run, one)}`);
    parts.push(`sends ${messages.join(', ')}`);
  }
  parts.push(...violated.map(({ property }) => `BROKEN ${property}`));
  parts.push(...excused.map(({ property }) => `FAILED ${property} (not guaranteed)`));
  return parts.join(' | ').replace(/\s+/g, ' ');
}
