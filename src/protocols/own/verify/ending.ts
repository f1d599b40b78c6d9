/** The end of a generated run: the faults are repaired, and the servers get the time that the file asks for. */
import { REPLY_WAIT_MS } from '#model/own-tests.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Description } from '#protocols/own/description.ts';
import { settlingTime } from './settling.ts';

/** Longer than any delay that a test gives to a message. */
const ARRIVAL_MS = 500;
/** A client may have to give up on a request from the time of the faults before it begins one that must succeed. */
const PROGRESS_WAIT_MS = 2 * REPLY_WAIT_MS;
const READ_INTERVAL_MS = 100;

interface Ending {
  readonly notBefore?: Millis;
  /** The servers that are not restarted. */
  readonly down: readonly NodeId[];
  /** Requests that are sent one at a time, before the last ones. */
  readonly reads?: readonly string[];
  /** The last requests, such as `c1>n2 get x`. */
  readonly requests: readonly string[];
}

export function withEnding(
  scenario: Scenario,
  description: Description,
  { notBefore = 0, down, reads = [], requests }: Ending,
): RandomTest {
  const { recoversWithin } = description;
  const end = Math.max(notBefore, scenario.plan.at(-1)?.[0] ?? 0);
  const recovered = end + ARRIVAL_MS + (recoversWithin ?? 0);
  const last = recovered + reads.length * READ_INTERVAL_MS;
  const readingMs = reads.length === 0 ? 0 : (reads.length + 1) * ARRIVAL_MS;
  const waitMs = readingMs + (recoversWithin === undefined ? 0 : PROGRESS_WAIT_MS);
  const lines = [
    ...scenario.servers.filter((id) => !down.includes(id)).map((id) => `${end}ms restart ${id}`),
    `${end + ARRIVAL_MS}ms heal`,
    ...reads.map((read, i) => `${recovered + i * READ_INTERVAL_MS}ms request ${read}`),
    ...requests.map((request) => `${last}ms request ${request}`),
  ];
  return {
    scenario: { ...scenario, plan: [...scenario.plan, ...parsePlan(lines.join('\n'))] },
    ...(waitMs > 0 && { waitsUntil: last + waitMs }),
    until: last + ARRIVAL_MS + (settlingTime(description) ?? 0),
    tears: 0,
  };
}
