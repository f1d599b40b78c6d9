/** The plugin for primary-backup replication, with presets for PostgreSQL, MySQL, MariaDB, MongoDB and Redis. */
import { definePlugin } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import { spec } from '#protocols/shared/client/node/key-value.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { CLIENT_NOTES, SERVER_NOTES, SOURCES, type Inapplicable } from './node/notes.ts';
import { PRESET_SETTING, settingsFor } from './node/settings.ts';
import { SERVER_TIMERS } from './node/state.ts';
import { primaryBackup } from './primary-backup.ts';
import { SCENARIOS } from './scenarios/scenarios.ts';
import { primaryBackupStrings } from './strings/en.ts';
import { primaryBackupCommands } from './text/commands.ts';
import { primaryDiskModel } from './verify/disk-model.ts';
import { observer } from './verify/observer.ts';
import { guaranteeOf, PRIMARY_BACKUP_PROPERTIES, SAME_OPTIONS } from './verify/properties.ts';
import { PRIMARY_BACKUP_RULES } from './verify/rules.ts';
import { primaryBackupSearch } from './verify/search.ts';
import { unworkableSettings, valuesInForce } from './verify/settings.ts';
import { primaryBackupActions } from './view/actions.ts';
import { primaryBackupReport, primaryBackupView } from './view/view.ts';

export default definePlugin({
  protocol: primaryBackup,
  ...stringsAndViews(primaryBackupStrings, primaryBackupView),
  presets: { setting: PRESET_SETTING, settingsFor },
  notes: { ...SERVER_NOTES, ...CLIENT_NOTES, ...clientNotes({ source: SOURCES.standby, rule: null }) },
  unworkableSettings,
  valuesInForce,
  observer,
  properties: PRIMARY_BACKUP_PROPERTIES,
  lostWrites: ({ writes }) =>
    writes.lost.map((write) => ({
      op: write.op,
      why: sentence((language) => primaryBackupStrings[language].view.whyLost(write)),
    })),
  whyIgnored({ choice, effects }) {
    const [first] = choice?.type === 'request' ? effects.filter((effect) => effect.type === 'note') : [];
    if (first?.note !== 'command-inapplicable') return null;
    return sentence((language) => primaryBackupStrings[language].view.whyIgnored[first.with['why'] as Inapplicable]);
  },
  listsOperations: true,
  assumptions: [SAME_OPTIONS],
  // The observer itself traces the loss of an entry to the disk that had it.
  diskModel: { ...primaryDiskModel, affects: (_fault, { params }) => !('cause' in params) },
  rules: PRIMARY_BACKUP_RULES,
  spec,
  commands: primaryBackupCommands,
  actions: primaryBackupActions,
  guarantee: guaranteeOf,
  randomTests: async () => (await import('./verify/random-tests.ts')).primaryBackupTests,
  scenarios: SCENARIOS,
  stageView: async () => (await import('./view/stage.ts')).primaryBackupStageView,
  guides: async () => (await import('./scenarios/guides.ts')).primaryBackupGuides,
  roundTable: async () => (await import('./story/story.ts')).primaryBackupRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).primaryBackupGlossary,
  timers: timersOf(SERVER_TIMERS),
  report: primaryBackupReport,
  search: primaryBackupSearch,
});
