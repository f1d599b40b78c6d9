/** Attached programs as an exhibit. It has no rules, scenarios, search or random tests: `lab attach` makes its runs. */
import { exhibit, type Exhibit } from '#model/plugin.ts';
import { inEachLanguage } from '#model/language.ts';
import type { Scenario } from '#model/trace.ts';
import { setupOf } from '#protocols/kit/verify/search.ts';
import { attached } from './attached.ts';
import { lawsOf } from './verify/properties.ts';
import { attachedObserver, type Observed } from './verify/observer.ts';
import { exportedOperation, registers } from './verify/spec.ts';
import type { Request } from './node/requests.ts';
import { workloadOf, type Durable, type Message, type State } from './node/state.ts';
import { anyCommands, commandsOf } from './text/commands.ts';
import { stepOverLogs } from './view/events.ts';
import { withProcesses, type Processes } from './view/processes.ts';
import { attachedView } from './view/view.ts';
import { attachedComplaint, attachedWords } from './strings/strings.ts';

const origin = { source: 'Maelstrom, protocol', rule: null };

/** What does not depend on the workload. */
const general: Exhibit = exhibit<State, Message, Durable, Observed & { readonly processes: Processes }>({
  protocol: attached,
  views: inEachLanguage((language) => attachedView(attachedWords[language])),
  words: attachedWords,
  glossary: async () => (await import('./strings/glossary.ts')).attachedGlossary,
  notes: {
    ...Object.fromEntries(Object.keys(attachedWords.en.notes).map((note) => [note, origin])),
    log: { ...origin, minor: true },
  },
  observer: withProcesses(attachedObserver),
  laws: [],
  rules: [],
  spec: registers,
  commands: anyCommands,
  stepFrom: stepOverLogs,
  lessons: [],
  timers: [],
  guarantee: ({ config }) => (workloadOf(config) === 'lin-kv' ? 'linearizable' : null),
  variant: variantFor,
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

const variants = new Map<string, Exhibit>();

/** With the laws and the commands of the run's workload. */
function variantFor({ config }: Scenario): Exhibit {
  const workload = workloadOf(config);
  const model = String(config['consistencyModel'] ?? 'strict-serializable');
  const mustBeAvailable = Number(config['availability']) > 0;
  const key = `${workload} ${model} ${mustBeAvailable}`;
  const variant =
    variants.get(key) ??
    ({
      ...general,
      words: inEachLanguage((language) => {
        const { isolation } = attachedWords[language];
        const { laws: all, ...words } = general.words[language];
        return { ...words, laws: { ...all, Isolation: { ...all['Isolation']!, title: isolation(model) } } };
      }),
      laws: lawsOf(workload, model, mustBeAvailable) as Exhibit['laws'],
      spec: workload === 'lin-kv' ? registers : null,
      commands: commandsOf(workload),
      exported: (command, outcome, result) => exportedOperation(workload, command as Request, outcome, result),
    } satisfies Exhibit);
  variants.set(key, variant);
  return variant;
}

export default general;
