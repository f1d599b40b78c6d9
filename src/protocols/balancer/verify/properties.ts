/** The properties of the users, of the balancers and of the system as a whole, and the rules that they depend on. */
import { findCause } from '#model/cause.ts';
import type { LoadClaims } from '#model/load/load.ts';
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Env } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { proxyConfigOf } from '#protocols/balancer/node/settings.ts';
import type { Durable, Message, State } from '#protocols/balancer/node/state.ts';
import {
  claims,
  propertiesFromTable,
  propertyMakers,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { guarded, rulesIn } from '#protocols/shared/kit/verify/rules.ts';
import { LOAD_RULES, loadProperties, REQUESTS_SUCCEED } from '#protocols/shared/load/verify/properties.ts';
import { SOURCES } from '#protocols/shared/proxy/node/notes.ts';
import { PROXY_RULES, proxyProperties } from '#protocols/shared/proxy/verify/properties.ts';
import type { Observed } from './observer.ts';
import { RECOVERY_MS, recoveryExemption, sampleAfterCalm } from './recovery.ts';

type Event = Moment<State, Message, Durable>;

const { timed, where } = propertyMakers<State, Message, Durable, Observed>();

const endings = (moment: Event) => claims<LoadClaims['request-ended']>(moment, 'request-ended');
const envIn = ({ node, world }: Event): Env | undefined => (node === null ? undefined : world.nodes[node]!.state?.env);

/** The sample changes only when a slot ends, so it is taken by the first requests that end in each slot. */
function sampleIn(moment: Event, observed: Observed) {
  const { hasFailures, calmSince, slot } = observed;
  if (moment.world.now - (calmSince ?? Infinity) < RECOVERY_MS || !hasFailures) return null;
  const env = envIn(moment);
  const ended = slot.ok + slot.failed;
  return env === undefined || ended === 0 || ended !== endings(moment).length ? null : sampleAfterCalm(env, observed);
}

/** Requests are not traced to servers, so if faults have hit several nodes, the latest is only presumed to be the cause. */
function causeOfFailedRequest(_params: unknown, { faults, load }: Observed, { world }: Event): Exemption {
  // A request can still be in progress, or a server ejected, some time after the repair.
  const recent = faults.filter(({ until }) => until === null || world.now - until <= load.lifetime + RECOVERY_MS);
  const cause = findCause(
    recent,
    ({ until }) => until === null,
    () => true,
  );
  if (cause === null) return exemptionOf('overload');
  return recent.every(({ node }) => node === cause.node) ? cause : { ...cause, presumed: true };
}

const SYSTEM_PROPERTIES = {
  RequestsSucceed: {
    ...REQUESTS_SUCCEED,
    exemption: causeOfFailedRequest,
  },
  RecoversAfterOverload: {
    ...where(
      (moment, _was, observed) => sampleIn(moment, observed) !== null,
      timed('Metastable Failures', 'facts', (moment, _was, observed) => {
        const sample = sampleIn(moment, observed);
        return sample === null || 2 * sample.ok >= sample.ended ? null : sample;
      }),
    ),
    exemption: (_params: unknown, observed: Observed, moment: Event) =>
      recoveryExemption(envIn(moment)!, observed, moment.world),
    severity: 1,
  },
};

export type SystemPropertyParams = PropertyParamsOf<typeof SYSTEM_PROPERTIES>;

export const BALANCER_PROPERTIES = propertiesFromTable<State, Message, Durable, Observed, string>({
  ...SYSTEM_PROPERTIES,
  ...loadProperties<State, Message, Durable, Observed>(({ load }) => load),
  ...proxyProperties(proxyConfigOf),
});

export const BALANCER_RULES = rulesIn({
  ...LOAD_RULES,
  ...PROXY_RULES,
  'propagate-deadline': guarded(SOURCES.deadlines, 'RecoversAfterOverload'),
});

export type BalancerRule = (typeof BALANCER_RULES)[number]['id'];
