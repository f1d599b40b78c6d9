/** Refuses a measured run that would exceed `LOAD_LIMITS`, before it starts. */
import { BUCKET_MS, LOAD_LIMITS, type Measurable } from '#model/load/load.ts';
import { shortName } from '#model/own-name.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { measureSentence } from './strings/strings.ts';

const LONGEST_DEFAULT_WARM_UP_MS = 5_000;

/** A tenth of the run, and at most five seconds. It is longer if the system needs longer to start, up to half the run. */
export function defaultWarmUp(plugin: ProtocolPlugin, scenario: Scenario, until: Millis): Millis {
  const startUp = Math.min(until / 2, plugin.measurable?.startUp?.(scenario) ?? 0);
  return Math.floor(Math.max(startUp, Math.min(LONGEST_DEFAULT_WARM_UP_MS, until / 10)) / BUCKET_MS) * BUCKET_MS;
}

/** Returns null if the run may start. */
export function measureProblem(plugin: ProtocolPlugin, scenario: Scenario, until: Millis, warmUp = 0): Sentence | null {
  const { measurable, protocol } = pluginFor(plugin, scenario);
  if (measurable === undefined)
    return measureSentence(({ refused }) => refused.notMeasurable(shortName(protocol.name)));
  if (!(until >= BUCKET_MS && until <= LOAD_LIMITS.durationMs))
    return measureSentence(({ refused }) => refused.duration(until));
  if (!(warmUp >= 0 && Math.ceil(warmUp / BUCKET_MS) < Math.ceil(until / BUCKET_MS)))
    return measureSentence(({ refused }) => refused.warmUp(warmUp, until));
  const { rate, users, varies } = measurable.load(scenario);
  if (rate > LOAD_LIMITS.rate) return measureSentence(({ refused }) => refused.rate(rate));
  if (users > LOAD_LIMITS.users) return measureSentence(({ refused }) => refused.users(users));
  if (!varies && (rate * until) / 1_000 > LOAD_LIMITS.requests)
    return measureSentence(({ refused }) => refused.requests(rate, until));
  return hasLoad(measurable, scenario) ? null : measureSentence(({ refused }) => refused.noLoad);
}

/** True if the settings or the plan make a client send anything. */
export function hasLoad(measurable: Measurable, scenario: Scenario): boolean {
  const { loop, rate } = measurable.load(scenario);
  const hasRequests = scenario.plan.some(([, one]) => one.type === 'request' && scenario.clients.includes(one.node));
  return rate > 0 || loop === 'closed' || hasRequests;
}
