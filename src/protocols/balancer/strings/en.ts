/** English strings for the load balancing subject. */
import { formatNumber } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { CLUSTER_SETTINGS } from '#protocols/balancer/node/settings.ts';
import type { FailureMode, ServerNoteParams } from '#protocols/balancer/node/state.ts';
import type { SystemPropertyParams } from '#protocols/balancer/verify/properties.ts';
import { MAX_LOAD, RECOVERY_MS, SAMPLE_MS } from '#protocols/balancer/verify/recovery.ts';
import { noteTexts, propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { successEnglish } from '#protocols/shared/load/strings/en-success.ts';
import { loadEnglish } from '#protocols/shared/load/strings/en.ts';
import { proxySettingsEnglish, proxyValuesEnglish } from '#protocols/shared/proxy/strings/en-settings.ts';
import { proxyEnglish } from '#protocols/shared/proxy/strings/en.ts';
import { englishScenarios } from './en-scenarios.ts';

function describeFailure(mode: FailureMode): string {
  if (mode === 'hang') return 'never responds';
  return mode === 'reset' ? 'closes the connection without a response' : `responds at once with status ${mode}`;
}

const notes = noteTexts<ServerNoteParams>({
  'sets-fault': ({ percent, mode }, node) =>
    percent === 0
      ? `${node} stops failing
        It serves all requests normally again.`
      : `${node} starts failing
        For ${percent}% of the requests and HTTP health checks, it ${describeFailure(mode)}.`,
  'fails-request': ({ id, mode }, node) => `${node} fails ${id}
    It does no work, and ${describeFailure(mode)}.`,
});

const properties = propertyTexts<Omit<SystemPropertyParams, 'RequestsSucceed'>>(
  {
    RecoversAfterOverload: `Recovery after overload
      Once there has been no fault for ${RECOVERY_MS / 1_000} s and the load is below ${MAX_LOAD * 100}% of the capacity, most requests succeed again.`,
  },
  {
    RecoversAfterOverload: ({ ok, ended }) =>
      `Only ${formatNumber(ok)} of ${formatNumber(ended)} requests succeeded in the last ${SAMPLE_MS / 1_000} s, although the servers are healthy and could handle the users’ load.`,
  },
);

const settings = titledTexts<(typeof CLUSTER_SETTINGS)[number]['key']>({
  servers: `Servers
    The number of servers in the pool. They are named s1, s2 and so on.`,
  balancers: `Balancers
    The number of balancers in front of the servers. Each one knows only its own requests.`,
  layers: `Layers of balancers
    With 2, an edge balancer spreads the users over the other balancers by their addresses.`,
});

const balancerEnglish = {
  name: 'Load balancing',
  system: 'Load balancing',
  epoch: 'attempt',
  promise:
    'A balancer spreads requests over several servers, avoids those that fail, and gives each request at most one response.',
  survives: [
    'a server that is drained before it stops: no request fails, once its sticky sessions have ended or moved',
    'a slow server, if the algorithm looks at open requests or latency',
    'a short overload, if servers limit their queues or retries have a budget',
  ],
  fails: [
    'requests in progress on a server that crashes fail, unless they can be retried',
    'a server that fails quickly looks idle, and attracts requests until a health check removes it',
    'retries can keep healthy servers overloaded long after the cause is gone',
  ],
  rules: { ...loadEnglish.rules, ...proxyEnglish.rules },
  properties: { ...successEnglish.properties, ...properties, ...loadEnglish.properties, ...proxyEnglish.properties },
  failures: {
    ...successEnglish.failures,
    RecoversAfterOverload: { what: 'The system did not recover in time.', guarantee: 'recovery' },
  },
  conditions: {
    ...loadEnglish.conditions,
    ...proxyEnglish.conditions,
    fault: () => 'under faults, overload or changes to the pool',
    overload: () => 'when the servers are too slow, too busy or unavailable',
    'no-load-shedding': () => 'when servers neither limit their queues nor drop expired requests',
    'no-server': () => 'while the balancer keeps its servers out of the pool after earlier failures',
    'these-settings': () => 'with these settings',
  },
  notes: { ...loadEnglish.notes, ...proxyEnglish.notes, ...notes },
  scenarios: englishScenarios,
  settings: { ...settings, ...proxySettingsEnglish, ...loadEnglish.settings },
  values: { ...proxyValuesEnglish, ...loadEnglish.values },
  timers: { ...loadEnglish.timers, ...proxyEnglish.timers },
};

export const balancerStrings = defineStrings('balancer', balancerEnglish);
