/** The sharded store, as the lab shows it: the protocol with its view, texts, laws, rules and lessons. */
import { exhibit } from '#model/plugin.ts';
import { timersOf } from '#protocols/kit/view/timers.ts';
import { wordsAndViews } from '#protocols/kit/strings/protocol-strings.ts';
import { shardedSpec } from './node/commands.ts';
import { shardedCommands } from './text/commands.ts';
import { shardedObserver } from './verify/observer.ts';
import { SHARDED_LAWS } from './verify/properties.ts';
import { SHARDED_LESSONS } from './scenarios/scenarios.ts';
import { shardedReport } from './view/report.ts';
import { SHARDED_NOTES, SHARDED_RULES } from './verify/rules.ts';
import { shardedSearch } from './verify/search.ts';
import { sharded } from './sharded.ts';
import { SHARDED_TIMERS } from './node/state.ts';
import { shardedView } from './view/view.ts';
import { shardedWords } from './strings/strings.ts';

export default exhibit({
  protocol: sharded,
  ...wordsAndViews(shardedWords, shardedView),
  notes: SHARDED_NOTES,
  observer: shardedObserver,
  laws: SHARDED_LAWS,
  rules: SHARDED_RULES,
  spec: shardedSpec,
  commands: shardedCommands,
  guarantee: () => 'linearizable',
  randomTests: async () => (await import('./verify/random-tests.ts')).randomSharded,
  lessons: SHARDED_LESSONS,
  guides: async () => (await import('./strings/guides.ts')).shardedGuides,
  glossary: async () => (await import('./strings/glossary.ts')).shardedGlossary,
  timers: timersOf(SHARDED_TIMERS),
  report: shardedReport,
  search: shardedSearch,
});
