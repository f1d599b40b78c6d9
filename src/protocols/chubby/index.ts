/** Chubby on Multi-Paxos, as the lab shows it. */
import { lockExhibit } from '#protocols/locks/plugin.ts';
import { serviceLog } from '#protocols/locks/log.ts';
import { multiPaxosGroupJudge } from '#protocols/multi-paxos/verify/group.ts';
import { multiPaxosGroupView } from '#protocols/multi-paxos/view/group.ts';
import { multiPaxosGroupGlossary, multiPaxosGroupWords } from '#protocols/multi-paxos/strings/group.ts';
import { chubby } from './chubby.ts';
import { chubbyJudge } from './verify/checker.ts';
import { CHUBBY_LAWS } from './verify/properties.ts';
import { CHUBBY_RULES } from './verify/rules.ts';
import { CHUBBY_LESSONS } from './scenarios/scenarios.ts';
import { commandText } from './node/database.ts';
import { CHUBBY_NOTES } from './node/notes.ts';
import { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from './node/state.ts';
import { chubbyCommands } from './text/commands.ts';
import { chubbyReport, chubbyView } from './view/view.ts';
import { chubbyWords } from './strings/strings.ts';

export default lockExhibit({
  protocol: chubby,
  judge: chubbyJudge,
  laws: CHUBBY_LAWS,
  rules: CHUBBY_RULES,
  notes: CHUBBY_NOTES,
  timers: [...MASTER_TIMERS, ...LIBRARY_TIMERS, ...RESOURCE_TIMERS],
  commands: chubbyCommands,
  lessons: CHUBBY_LESSONS,
  words: chubbyWords,
  view: chubbyView,
  report: chubbyReport,
  log: serviceLog({
    judge: multiPaxosGroupJudge,
    words: multiPaxosGroupWords,
    glossary: multiPaxosGroupGlossary,
    view: (language) => multiPaxosGroupView(multiPaxosGroupWords[language], { text: commandText, label: commandText }),
  }),
  search: { usual: { timers: ['election', 'session', 'lock-delay'], bounds: { timeouts: 7 } } },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomChubby,
  glossary: async () => (await import('./strings/glossary.ts')).chubbyGlossary,
  guides: async () => (await import('./strings/guides.ts')).chubbyGuides,
});
