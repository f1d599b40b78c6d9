/** Chubby on Multi-Paxos, as the lab shows it. */
import { lockExhibit } from '#protocols/locks/exhibit.ts';
import { serviceLog } from '#protocols/locks/log.ts';
import { multiPaxosGroupJudge } from '#protocols/multi-paxos/judge/group.ts';
import { multiPaxosGroupView } from '#protocols/multi-paxos/view/group.ts';
import { multiPaxosGroupGlossary, multiPaxosGroupWords } from '#protocols/multi-paxos/words/group.ts';
import { chubby } from './chubby.ts';
import { chubbyJudge } from './judge/judge.ts';
import { CHUBBY_LAWS } from './judge/laws.ts';
import { CHUBBY_RULES } from './judge/rules.ts';
import { CHUBBY_LESSONS } from './lessons/lessons.ts';
import { commandText } from './node/database.ts';
import { CHUBBY_NOTES } from './node/notes.ts';
import { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from './node/state.ts';
import { chubbyCommands } from './text/commands.ts';
import { chubbyReport, chubbyView } from './view/view.ts';
import { chubbyWords } from './words/words.ts';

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
  randomTests: async () => (await import('./judge/random-tests.ts')).randomChubby,
  glossary: async () => (await import('./words/glossary.ts')).chubbyGlossary,
  guides: async () => (await import('./words/guides.ts')).chubbyGuides,
});
