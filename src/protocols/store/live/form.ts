/** The form of the store's page: its settings in groups, and the faults that can be scheduled. */
import { inEachLanguage } from '#model/language.ts';
import type { LoadForm } from '#model/load/load-form.ts';
import {
  LOAD_SETTINGS,
  REQUEST_SETTINGS,
  RETRY_SETTINGS,
  WORK_SETTINGS,
} from '#protocols/shared/load/node/settings.ts';
import { settingGroup } from '#protocols/shared/load/view/form.ts';
import { ZONE_PRESETS } from '#protocols/store/node/zones.ts';
import { settingConditions } from '#protocols/store/verify/settings.ts';
import { describeLine, faultTargets, faultTemplates } from './faults.ts';
import { storeLiveStrings } from './strings/en.ts';

export const storeForm = inEachLanguage((language): LoadForm => {
  const {
    groups,
    placement: { titles, ...placement },
  } = storeLiveStrings[language];
  const load = ['users', 'think', 'rate', 'workload', 'writes', 'keyDistribution'];
  const options = Object.entries(ZONE_PRESETS).map(([id, settings]) => ({
    title: titles[id as keyof typeof ZONE_PRESETS],
    settings,
  }));
  return {
    main: ({ loop }) => [
      loop === 'closed' ? 'users' : 'rate',
      'shards',
      'copies',
      'replication',
      'readFrom',
      'workload',
    ],
    groups: [
      { ...settingGroup(groups.users, [...LOAD_SETTINGS, ...REQUEST_SETTINGS], load), isLoad: true },
      {
        title: groups.storage,
        common: ['sharding', 'shards', 'copies', 'replication', 'replicationLag', 'readFrom'],
        rare: ['spareShards', 'linger', 'electionTimeout', 'window', 'snapshotEvery'],
      },
      { title: groups.zones, presets: { ...placement, options }, common: ['zones', 'zoneLatency'], rare: [] },
      {
        title: groups.services,
        common: ['cache', 'locks', 'deduplication', 'backup'],
        rare: ['cacheTtl', 'lease', 'chunksPerFile', 'distinctChunks', 'backupInterval', 'archiveInterval'],
      },
      {
        title: groups.front,
        common: ['algorithm', 'routers'],
        rare: ['weights', 'hashKey', 'check', 'checkInterval', 'maxConnections', 'responseTimeout'],
      },
      {
        title: groups.work,
        common: ['serviceTime', 'diskLatency'],
        rare: [...settingGroup('', WORK_SETTINGS, ['serviceTime']).rare, 'strictFsync', 'dropDuplicates'],
      },
      {
        title: groups.clients,
        common: [],
        rare: [...RETRY_SETTINGS.map(({ key }) => key), 'routerTimeout', 'routerRetryBudget'],
      },
      { title: groups.monitor, common: [], rare: ['pingInterval', 'failureTimeout'] },
    ],
    applies: (key, settings) => settingConditions[key]?.(settings) ?? true,
    faults: faultTemplates(language),
    targets: (scenario) => faultTargets(scenario, language),
    describe: (choice) => describeLine(choice, language),
  };
});
