/** The plugin for load balancing and overload: the protocol with its view, text, properties, rules and scenarios. */
import { inEachLanguage } from '#model/language.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import { measurableWith } from '#protocols/shared/load/measurable.ts';
import { GENERATOR_TIMERS } from '#protocols/shared/load/node/generator-state.ts';
import { WORK_TIMERS } from '#protocols/shared/load/node/work-state.ts';
import { loadCommands } from '#protocols/shared/load/text/commands.ts';
import { LOAD_NOTES } from '#protocols/shared/load/verify/properties.ts';
import { PROXY_NOTES } from '#protocols/shared/proxy/node/notes.ts';
import { PROXY_TIMERS } from '#protocols/shared/proxy/node/state.ts';
import { balancer } from './balancer.ts';
import { BalancerCounter } from './measured/counter.ts';
import { explainRun, poolOverload } from './measured/findings.ts';
import { watchBalancer } from './measured/outages.ts';
import { SERVER_NOTES, type State } from './node/state.ts';
import { balancerPresets } from './presets.ts';
import { BALANCER_EXPERIMENTS } from './scenarios/experiments.ts';
import { BALANCER_SCENARIOS } from './scenarios/scenarios.ts';
import { experimentStrings } from './strings/experiments.ts';
import { balancerStrings } from './strings/en.ts';
import { balancerQueueModel, gaugesOf } from './verify/measurable.ts';
import { balancerObserver } from './verify/observer.ts';
import { BALANCER_PROPERTIES, BALANCER_RULES } from './verify/properties.ts';
import { balancerSearch } from './verify/search.ts';
import { balancerActions } from './view/actions.ts';
import { balancerForm } from './view/form.ts';
import { briefBalancerReport } from './view/report.ts';
import { balancerView } from './view/view.ts';

export default pluginWithDefaults({
  protocol: balancer,
  strings: balancerStrings,
  views: inEachLanguage(balancerView),
  notes: { ...LOAD_NOTES, ...PROXY_NOTES, ...SERVER_NOTES },
  observer: balancerObserver,
  properties: BALANCER_PROPERTIES,
  rules: BALANCER_RULES,
  commands: loadCommands,
  actions: balancerActions,
  briefReport: briefBalancerReport,
  listsOperations: true,
  presets: balancerPresets,
  scenarios: BALANCER_SCENARIOS,
  measurable: measurableWith<State>({
    gauges: gaugesOf,
    counters: ['failed'],
    countTraffic: (scenario, mark, saved) => new BalancerCounter(scenario, mark, saved),
    explain: explainRun,
    overload: poolOverload,
    watchOutages: watchBalancer,
    queueModel: balancerQueueModel,
    experiments: BALANCER_EXPERIMENTS,
    titles: experimentStrings,
  }),
  stageView: async () => (await import('./view/stage.ts')).balancerStageView,
  guides: async () => (await import('./scenarios/guides.ts')).balancerGuides,
  roundTable: async () => (await import('./story/story.ts')).balancerRoundTable,
  loadForm: balancerForm,
  glossary: async () => (await import('./strings/glossary.ts')).balancerGlossary,
  timers: [...PROXY_TIMERS, ...WORK_TIMERS, ...GENERATOR_TIMERS],
  randomTests: async () => (await import('./verify/random-tests.ts')).balancerTests,
  search: balancerSearch,
});
