/** The plugin for the sharded store: the protocol with its view, text, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { shardedSpec } from './node/commands.ts';
import { shardedCommands } from './text/commands.ts';
import { shardedDiskModel } from './verify/disk-model.ts';
import { shardedObserver } from './verify/observer.ts';
import { SHARDED_PROPERTIES } from './verify/properties.ts';
import { groupCopies } from './verify/records.ts';
import { shardedFounders } from './scenarios/founders.ts';
import { SHARDED_SCENARIOS } from './scenarios/scenarios.ts';
import { shardedActions } from './view/actions.ts';
import { briefShardedReport, shardedReport } from './view/report.ts';
import { SHARDED_NOTES, SHARDED_RULES } from './verify/rules.ts';
import { shardedSearch } from './verify/search.ts';
import { sharded } from './sharded.ts';
import { SHARDED_TIMERS } from './node/state.ts';
import { shardedView } from './view/view.ts';
import { shardedStrings } from './strings/en.ts';
import { valuesInForce } from './verify/settings.ts';

export default definePlugin({
  protocol: sharded,
  ...stringsAndViews(shardedStrings, shardedView),
  notes: SHARDED_NOTES,
  observer: shardedObserver,
  valuesInForce,
  properties: SHARDED_PROPERTIES,
  diskModel: shardedDiskModel,
  copies: groupCopies,
  rules: SHARDED_RULES,
  spec: shardedSpec,
  commands: shardedCommands,
  actions: shardedActions,
  guarantee: () => 'linearizable',
  randomTests: async () => (await import('./verify/random-tests.ts')).randomSharded,
  scenarios: SHARDED_SCENARIOS,
  founders: shardedFounders,
  roundTable: async () => (await import('./story/story.ts')).shardedRoundTable,
  stageView: async () => (await import('./view/stage.ts')).shardedStageView,
  guides: async () => (await import('./scenarios/guides.ts')).shardedGuides,
  glossary: async () => (await import('./strings/glossary.ts')).shardedGlossary,
  timers: timersOf(SHARDED_TIMERS),
  report: shardedReport,
  briefReport: briefShardedReport,
  listsOperations: true,
  search: shardedSearch,
});
