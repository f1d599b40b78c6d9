/** The plugin for the whole store. Its notes, timers and properties depend on the log, so each log has a variant. */
import { inEachLanguage, type Localized } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import type { GroupStrings } from '#protocols/shared/kit/strings/group.ts';
import { notesOfGroup } from '#protocols/shared/kit/verify/group.ts';
import { measurableWith } from '#protocols/shared/load/measurable.ts';
import { GENERATOR_TIMERS } from '#protocols/shared/load/node/generator-state.ts';
import { WORK_TIMERS } from '#protocols/shared/load/node/work-state.ts';
import { LOAD_NOTES } from '#protocols/shared/load/verify/properties.ts';
import { multiPaxosGroupStrings } from '#protocols/multi-paxos/strings/group.ts';
import { primaryGroupStrings } from '#protocols/primary-backup/strings/group.ts';
import { PROXY_NOTES } from '#protocols/shared/proxy/node/notes.ts';
import { PROXY_TIMERS } from '#protocols/shared/proxy/node/state.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { zabGroupStrings } from '#protocols/zab/strings/group.ts';
import { traceLatency } from './latency/tracer.ts';
import { storeForm } from './live/form.ts';
import { storePicture } from './live/picture.ts';
import { storeReview } from './measured/review.ts';
import { STORE_NOTES } from './node/notes.ts';
import { REPLICATIONS, type Replication } from './node/settings.ts';
import { STORE_TIMERS, type Durable, type State } from './node/state.ts';
import type { Message } from './node/wire.ts';
import { STORE_SCENARIOS } from './scenarios/scenarios.ts';
import { store } from './store.ts';
import { storeStrings } from './strings/en.ts';
import { storeCommands } from './text/requests.ts';
import { storeChecks } from './verify/checks.ts';
import { gaugesOf, STORE_COUNTERS } from './verify/gauges.ts';
import { LOG_CHECKERS } from './verify/log-checkers.ts';
import { wrongAnswersIn, type Observed } from './verify/observer.ts';
import { settingConditions, unworkableSettings } from './verify/settings.ts';
import { storeActions } from './view/actions.ts';
import { storeReport } from './view/report.ts';
import { storeView } from './view/view.ts';

const LOG_STRINGS: { readonly [replication in Replication]: Localized<GroupStrings<unknown>> } = {
  raft: raftGroupStrings,
  'multi-paxos': multiPaxosGroupStrings,
  zab: zabGroupStrings,
  'primary-sync': primaryGroupStrings,
  'primary-async': primaryGroupStrings,
};

function stringsWith(replication: Replication) {
  return inEachLanguage((language) => {
    const own = storeStrings[language];
    const { epoch, epochText, notes, timers, properties } = LOG_STRINGS[replication][language];
    return {
      ...own,
      epoch,
      epochText,
      notes: { ...notes, ...own.notes },
      timers: { ...timers, ...own.timers },
      properties: { ...properties, ...own.properties },
    };
  });
}

const measurable = measurableWith<State>({
  gauges: gaugesOf,
  counters: STORE_COUNTERS,
  wrongAnswers: wrongAnswersIn,
  traceLatency,
  queueModel: () => null,
  ...storeReview,
});

function pluginWith(replication: Replication): ProtocolPlugin {
  const [checker, strings] = [LOG_CHECKERS[replication], stringsWith(replication)];
  return pluginWithDefaults<State, Message, Durable, Observed>({
    protocol: store,
    strings,
    views: inEachLanguage((language) => storeView(replication, language, strings[language])),
    stageView: async () => (await import('./view/stage.ts')).storeStageView(replication),
    notes: { ...checker.notes, ...LOAD_NOTES, ...notesOfGroup(PROXY_NOTES), ...STORE_NOTES },
    ...storeChecks(checker),
    unworkableSettings,
    settingConditions,
    commands: storeCommands,
    actions: storeActions,
    listsOperations: true,
    report: storeReport,
    scenarios: STORE_SCENARIOS,
    guides: async () => (await import('./scenarios/guides.ts')).storeGuides,
    roundTable: async () => (await import('./story/story.ts')).storeRoundTable(Object.keys(checker.notes)),
    glossary: async () => (await import('./strings/glossary.ts')).storeGlossary,
    measurable,
    loadForm: storeForm,
    livePicture: storePicture,
    timers: [...STORE_TIMERS, ...PROXY_TIMERS, ...WORK_TIMERS, ...GENERATOR_TIMERS, ...checker.timers],
    variant: ({ config }) => VARIANTS.get(config['replication']) ?? VARIANTS.get('raft')!,
  });
}

const VARIANTS = new Map<unknown, ProtocolPlugin>(REPLICATIONS.map((one) => [one, pluginWith(one)]));

export default VARIANTS.get('raft')!;
