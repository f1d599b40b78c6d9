/** The parts of the plugin that check a run. */
import { cachedPerObject } from '#base/maps.ts';
import { items } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Outcome, Plain } from '#model/protocol.ts';
import { sentence } from '#model/sentence.ts';
import type { ExportedOperation } from '#model/spec.ts';
import { diskModelOfGroup } from '#protocols/shared/kit/verify/group.ts';
import type { StoreNotes } from '#protocols/store/node/notes.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import { roleOf, type Role } from '#protocols/store/node/topology.ts';
import type { Item, Message, Operation } from '#protocols/store/node/wire.ts';
import { storeStrings } from '#protocols/store/strings/en.ts';
import { shardCopies } from './copies.ts';
import { isRecovered } from './durability.ts';
import type { AnswerParams, Answers } from './findings.ts';
import type { LogChecker } from './log-checkers.ts';
import { storeObserver, type Observed } from './observer.ts';
import { STORE_RULES, storeProperties } from './properties.ts';
import { storeSearch } from './search.ts';

type Plugin = ProtocolPlugin<State, Message, Durable, Observed>;
type Checks =
  | 'observer'
  | 'properties'
  | 'rules'
  | 'lostWrites'
  | 'toleratesDiskLoss'
  | 'diskModel'
  | 'copies'
  | 'exported'
  | 'whyIgnored'
  | 'randomTests'
  | 'search';

/** The other roles store nothing on their disks. */
const KEEP_DATA: readonly Role[] = ['storage', 'monitor'];

/** The history leaves out the versions, so another checker has to find the order itself. An update counts as its write. */
function exported(command: Plain, outcome: Outcome | null, result: Plain): ExportedOperation {
  const operation = command as Operation;
  if (operation.op !== 'get') return { f: 'put', key: operation.key, value: operation.value };
  return { f: 'get', key: operation.key, value: outcome === 'ok' ? ((result as Item | null)?.value ?? null) : null };
}

const lostWritesIn = cachedPerObject((listed: Answers['listed']) =>
  items(listed)
    .map(({ params }) => params as AnswerParams)
    .filter(({ problem }) => problem === 'lost-write')
    .map((params) => ({
      params,
      op: params.id,
      why: sentence((language) => storeStrings[language].properties.AcknowledgedWritesSurvive.violation(params)),
    })),
);

export function storeChecks(checker: LogChecker): Required<Pick<Plugin, Checks>> {
  return {
    observer: storeObserver,
    properties: storeProperties(checker),
    rules: STORE_RULES,
    lostWrites: ({ answers }) => lostWritesIn(answers.listed).filter(({ params }) => !isRecovered(answers, params)),
    toleratesDiskLoss: (server) => !KEEP_DATA.includes(roleOf(server)),
    diskModel: diskModelOfGroup<Message, Durable, unknown, unknown>(
      checker.diskModel,
      (disk) => ('layout' in disk ? undefined : disk),
      (message) => (message.type === 'Log' ? message.message : undefined),
    ),
    copies: shardCopies,
    exported,
    whyIgnored({ choice, effects, node }) {
      if (choice?.type !== 'request') return null;
      const note = effects.find((effect) => effect.type === 'note' && effect.note === 'command-without-effect');
      if (note?.type !== 'note') return null;
      const params = note.with as StoreNotes['command-without-effect'];
      return sentence((language) => storeStrings[language].notes['command-without-effect'](params, node!).text);
    },
    randomTests: async () => (await import('./random-tests.ts')).storeTests,
    search: storeSearch,
  };
}
