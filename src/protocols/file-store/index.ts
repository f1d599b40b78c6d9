/**
 * The plugin for the file store. It embeds Raft as its metadata service. The log holds where each copy belongs
 * (`node/metadata.ts`), and the leader compares that with what the chunk servers report (`node/reports.ts`) to order
 * repairs and deletions. A copy is deleted only after the log has dropped its number, so late messages and deposed
 * leaders can do no harm. `verify/health.ts` compares the disks with the uploaded bytes, for both the checkers and the
 * picture.
 */
import { inEachLanguage } from '#model/language.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { fileStore } from './file-store.ts';
import type { Durable, Message, State } from './node/state.ts';
import { FILE_STORE_SCENARIOS } from './scenarios/scenarios.ts';
import { fileStoreStrings } from './strings/en.ts';
import { fileCommands } from './text/commands.ts';
import { FILE_STORE_CHECKS } from './verify/checks.ts';
import type { Observed } from './verify/observer.ts';
import { fileStoreActions } from './view/cards.ts';
import { reportNode } from './view/nodes.ts';
import { fileStoreView } from './view/view.ts';

const strings = inEachLanguage((language) => {
  const { ignored: _ignored, measurements: _measurements, ...own } = fileStoreStrings[language];
  const { epoch, epochText, notes, timers, properties, settings, values } = raftGroupStrings[language];
  return {
    ...own,
    epoch,
    epochText,
    notes: { ...notes, ...own.notes },
    timers: { ...timers, ...own.timers },
    properties: { ...properties, ...own.properties },
    settings: { ...settings, ...own.settings },
    values: { ...values, ...own.values },
  };
});

export default pluginWithDefaults<State, Message, Durable, Observed>({
  ...FILE_STORE_CHECKS,
  protocol: fileStore,
  strings,
  commands: fileCommands,
  actions: fileStoreActions,
  scenarios: FILE_STORE_SCENARIOS,
  views: inEachLanguage(fileStoreView),
  report: reportNode,
  stageView: async () => (await import('./view/stage.ts')).fileStoreStageView,
  guides: async () => (await import('./scenarios/guides.ts')).fileStoreGuides,
  roundTable: async () => (await import('./story/story.ts')).fileStoreRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).fileStoreGlossary,
});
