/** The parts of the plugin that check and test a run. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import type { RaftDisk, RaftMessage } from '#protocols/raft/node/group.ts';
import { CLIENT_TIMERS } from '#protocols/shared/client/node/client.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { metadataLog } from '#protocols/file-store/node/metadata.ts';
import { FILE_STORE_NOTES, type FileStoreNotes } from '#protocols/file-store/node/notes.ts';
import { isChunkServer } from '#protocols/file-store/node/settings.ts';
import { FILE_STORE_TIMERS, type Durable, type Message, type State } from '#protocols/file-store/node/state.ts';
import { fileStoreStrings } from '#protocols/file-store/strings/en.ts';
import { diskModelOfGroup } from '#protocols/shared/kit/verify/group.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { measure } from './measurements.ts';
import { fileStoreObserver, type Observed } from './observer.ts';
import { FILE_STORE_ASSUMPTIONS, FILE_STORE_PROPERTIES, FILE_STORE_RULES } from './properties.ts';
import { fileStoreSearch } from './search.ts';
import { exportedOperation, fileSpec } from './spec.ts';

export const FILE_STORE_CHECKS = {
  notes: { ...raftGroupChecker.notes, ...clientNotes({ source: 'Raft §6.2', rule: null }), ...FILE_STORE_NOTES },
  timers: [...FILE_STORE_TIMERS, ...raftGroupChecker.timers, ...CLIENT_TIMERS],
  observer: fileStoreObserver,
  properties: FILE_STORE_PROPERTIES,
  assumptions: FILE_STORE_ASSUMPTIONS,
  toleratesDiskLoss: isChunkServer,
  diskModel: diskModelOfGroup<Message, Durable, RaftMessage, RaftDisk>(
    raftGroupChecker.diskModel,
    (disk) => (disk.kind === 'server' && disk.role === 'metadata' ? disk.log : undefined),
    (message) => (message.type === 'Log' ? message.message : undefined),
  ),
  copies: ({ nodes }) => [
    Object.entries(nodes).flatMap(([id, record]) => {
      const state = record.state as State | null;
      return state?.kind === 'server' && state.role === 'metadata'
        ? [[id, metadataLog.machine(state.log).files] as const]
        : [];
    }),
  ],
  rules: FILE_STORE_RULES,
  spec: fileSpec,
  exported: exportedOperation,
  listsOperations: true,
  search: fileStoreSearch,
  measurements: measure,
  randomTests: async () => (await import('./random-tests.ts')).fileStoreTests,
  whyIgnored: ({ effects }) =>
    firstViolation(effects, (effect) => {
      if (effect.type !== 'note' || effect.note !== 'command-ignored') return null;
      const { because } = effect.with as FileStoreNotes['command-ignored'];
      return sentence((language) => fileStoreStrings[language].ignored[because]);
    }),
} satisfies Partial<ProtocolPlugin<State, Message, Durable, Observed>>;
