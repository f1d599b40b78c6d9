/** Attached programs as an exhibit. It has no rules, scenarios, search or random tests: `lab attach` makes its runs. */
import { exhibit } from '#model/exhibit.ts';
import { inEachLanguage } from '#model/language.ts';
import { setupOf } from '#protocols/kit/judge/search.ts';
import { attached } from './attached.ts';
import type { Durable, Message, State } from './node/state.ts';
import { attachedCommands } from './text/commands.ts';
import { attachedView } from './view/view.ts';
import { attachedComplaint, attachedWords } from './words/words.ts';

const origin = { source: 'Maelstrom, protocol', rule: null };

export default exhibit<State, Message, Durable, null>({
  protocol: attached,
  views: inEachLanguage(() => attachedView),
  words: attachedWords,
  notes: Object.fromEntries(Object.keys(attachedWords.en.notes).map((note) => [note, origin])),
  observer: { initial: () => null, observe: (observed) => observed },
  laws: [],
  rules: [],
  spec: null,
  commands: attachedCommands,
  lessons: [],
  timers: [],
  guarantee: () => null,
  randomTests: async () => {
    throw attachedComplaint(({ noRandomTests }) => noRandomTests);
  },
  search: {
    usual: () => ({ servers: 1, clients: 0 }),
    setup: (servers, clients, off) => setupOf(attached.name, servers, clients, off, {}),
    symmetric: () => [],
    sets: [],
    epochs: [],
    epochOf: () => 0,
  },
  report: ({ state }): { readonly [field: string]: number } => {
    if (state?.kind === 'program') return { received: state.received, sent: state.sent };
    return state?.kind === 'service' ? { requests: state.data.requests } : {};
  },
});
