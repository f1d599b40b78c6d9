/** The plugin for multi-primary replication: the protocol with its view, text, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { keyValueOffers } from '#protocols/shared/client/view/actions.ts';
import { anyServer } from '#protocols/shared/client/view/routes.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { multiPrimary } from './multi-primary.ts';
import { spec } from './node/commands.ts';
import { NOTES, SHAPIRO } from './node/notes.ts';
import { TIMERS } from './node/state.ts';
import { SCENARIOS } from './scenarios/scenarios.ts';
import { multiPrimaryStrings } from './strings/en.ts';
import { commands } from './text/commands.ts';
import { planProblem } from './text/plan-problem.ts';
import { observer, type Observed } from './verify/observer.ts';
import { ALL_PROPERTIES, RULES } from './verify/properties.ts';
import { search } from './verify/search.ts';
import { multiPrimaryView, report } from './view/view.ts';

export default definePlugin({
  protocol: multiPrimary,
  ...stringsAndViews(multiPrimaryStrings, multiPrimaryView),
  notes: { ...NOTES, ...clientNotes({ source: SHAPIRO, rule: null }) },
  observer,
  properties: ALL_PROPERTIES,
  lostWrites: ({ fates }: Observed) =>
    fates.lost.map((write) => ({
      op: write.op,
      why: sentence((language) => multiPrimaryStrings[language].view.whyLost(write)),
    })),
  rules: RULES,
  spec,
  commands,
  planProblem,
  actions: { offers: keyValueOffers, route: (_command, context) => anyServer(context) },
  guarantee: () => 'convergent',
  randomTests: async () => (await import('./verify/random-tests.ts')).randomTests,
  scenarios: SCENARIOS,
  stageView: async () => (await import('./view/stage.ts')).stageView,
  guides: async () => (await import('./scenarios/guides.ts')).guides,
  roundTable: async () => (await import('./story/story.ts')).multiPrimaryRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).multiPrimaryGlossary,
  timers: timersOf(TIMERS),
  listsOperations: true,
  report,
  search,
});
