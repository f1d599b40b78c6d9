/**
 * The plugin for a Dynamo-style store on a hash ring: the protocol with its view, text, properties, rules and
 * scenarios. It guarantees no named consistency model, because overlapping quorums are not linearizable (scenario
 * `new-then-old`).
 */
import { definePlugin } from '#model/plugin.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { sameInitialMembers } from '#protocols/shared/kit/verify/membership.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { ringSpec } from './node/commands.ts';
import { ringCommands } from './text/commands.ts';
import { ringObserver } from './verify/observer.ts';
import { RING_PROPERTIES } from './verify/properties.ts';
import { RING_SCENARIOS } from './scenarios/scenarios.ts';
import { RING_NOTES } from './node/notes.ts';
import { ringActions } from './view/actions.ts';
import { ringReport } from './view/report.ts';
import { ring } from './ring.ts';
import { RING_RULES } from './verify/rules.ts';
import { ringSearch } from './verify/search.ts';
import { TIMERS } from './node/state.ts';
import { ringFounders } from './scenarios/founders.ts';
import { planProblem } from './text/plan-problem.ts';
import { ringView } from './view/view.ts';
import { ringStrings } from './strings/en.ts';
import { settingConditions, unworkableSettings, valuesInForce } from './verify/settings.ts';

export default definePlugin({
  protocol: ring,
  ...stringsAndViews(ringStrings, ringView),
  notes: { ...RING_NOTES, ...clientNotes({ source: 'Dynamo §6.4', rule: null }) },
  observer: ringObserver,
  properties: RING_PROPERTIES,
  assumptions: [
    {
      ...sameInitialMembers(ring, (disk) => Object.keys(disk.ring)),
      // Gossip merges the rings, which moves keys without a join or a leave.
      except: RING_PROPERTIES.map(({ name }) => name).filter(
        (name) => !['Fresh', 'Resurrection', 'QuorumMoved'].includes(name),
      ),
    },
  ],
  planProblem,
  unworkableSettings,
  valuesInForce,
  settingConditions,
  rules: RING_RULES,
  spec: ringSpec,
  commands: ringCommands,
  actions: ringActions,
  founders: ringFounders,
  keyOwners: ({ servers }) => servers,
  // What a get may return depends on what its client has seen, which the properties check.
  guarantee: () => 'convergent',
  randomTests: async () => (await import('./verify/random-tests.ts')).ringTests,
  scenarios: RING_SCENARIOS,
  stageView: async () => (await import('./view/stage.ts')).ringStageView,
  guides: async () => (await import('./scenarios/guides.ts')).ringGuides,
  roundTable: async () => (await import('./story/story.ts')).ringRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).ringGlossary,
  timers: timersOf(TIMERS),
  report: ringReport,
  listsOperations: true,
  search: ringSearch,
});
