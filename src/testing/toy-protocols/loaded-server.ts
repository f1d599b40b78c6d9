/** The smallest measurable protocol: load generators that talk directly to servers with queues. */
import { inEachLanguage } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env, Plain, Protocol } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { propertiesFromTable } from '#protocols/shared/kit/verify/properties.ts';
import { rulesIn } from '#protocols/shared/kit/verify/rules.ts';
import { measurableWith, queueModelOf } from '#protocols/shared/load/measurable.ts';
import type { GeneratorDurable, GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import { generatorCode } from '#protocols/shared/load/node/generator.ts';
import { requestWork } from '#protocols/shared/load/node/service-time.ts';
import { GENERATOR_SETTINGS, WORK_SETTINGS } from '#protocols/shared/load/node/settings.ts';
import { responseTo, type LoadMessage } from '#protocols/shared/load/node/wire.ts';
import type { Working } from '#protocols/shared/load/node/work-state.ts';
import { withWork, workGauges } from '#protocols/shared/load/node/work.ts';
import { loadEnglish } from '#protocols/shared/load/strings/en.ts';
import { isSlowdown, loadCommands, parseLoadCommand, parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { initialLoadObserved, observeLoad, type LoadObserved } from '#protocols/shared/load/verify/observer.ts';
import { LOAD_NOTES, LOAD_RULES, loadProperties } from '#protocols/shared/load/verify/properties.ts';

type Server = { readonly env: Env };
type ServerDisk = { readonly kind: 'server' };
type State = Working<Server, LoadMessage> | GeneratorState;
type Disk = ServerDisk | GeneratorDurable;

/** It fails requests for `/error`, throws on `/throw`, and sets its name as the cookie. */
const server: NodeCode<Server, LoadMessage, ServerDisk> = {
  boot: (env) => [{ env }, []],
  step(state, input) {
    if (input.type !== 'message' || input.message.type !== 'Request') return [state, []];
    const { self } = state.env;
    const { uri } = input.message;
    if (uri === '/throw') throw new Error('a planted fault');
    const message = responseTo(input.message, self, uri === '/error' ? 'failed' : 'ok', null, self);
    return [state, [{ type: 'send', to: input.from, message }]];
  },
};

const protocol: Protocol<State, LoadMessage, Disk> = protocolOf({
  name: 'loaded-server',
  settings: [...GENERATOR_SETTINGS, ...WORK_SETTINGS],
  usesSeed: true,
  limits: { servers: 12, clients: 5, inbox: 1_024 },
  operates: isSlowdown,
  checkOperation: parseSlowdown,
  server: { ...withWork(server, requestWork<Server, LoadMessage>(parseSlowdown)), leads: () => null },
  client: generatorCode<Plain>({
    parse: parseLoadCommand,
    targets: ({ servers }) => servers,
    payload: () => null,
    operation: ({ uri }) => uri,
  }),
  format: () => ({ kind: 'server' }),
});

/** One client and one server, on a network without latency. */
export function loadedScenario(config: Scenario['config'], plan = '', parts: Partial<Scenario> = {}): Scenario {
  const network = { latency: [0, 0], loss: 0, duplicate: 0, reorder: true } as const;
  const nodes = { servers: ['s1'], clients: ['c1'] };
  return {
    protocol: protocol.name,
    ...nodes,
    config,
    off: [],
    seed: 1,
    network,
    plan: parsePlan(plan),
    disks: {},
    ...parts,
  };
}

export const loadedServer: ProtocolPlugin = pluginWithDefaults<State, LoadMessage, Disk, LoadObserved>({
  protocol,
  strings: inEachLanguage(() => ({ name: 'Loaded server', scenarios: {}, ...loadEnglish })),
  notes: LOAD_NOTES,
  observer: { initial: initialLoadObserved, observe: observeLoad },
  properties: propertiesFromTable(loadProperties<State, LoadMessage, Disk, LoadObserved>((observed) => observed)),
  rules: rulesIn(LOAD_RULES),
  commands: loadCommands,
  scenarios: [],
  measurable: measurableWith<State>({
    gauges: (state, clock) => (state.kind === 'server' ? workGauges(state, clock) : null),
    queueModel: (scenario) => queueModelOf(scenario, { servers: scenario.servers.length, hops: 2, caveats: [] }),
    experiments: [{ id: 'steady', scenario: loadedScenario({ rate: 30 }), until: 10_000 }],
    titles: inEachLanguage(() => ({ steady: { title: 'Steady load', watch: 'One server is 60% busy.' } })),
  }),
});
