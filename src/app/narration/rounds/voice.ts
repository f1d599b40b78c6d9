/** Everything that is needed to tell one run in one language. */
import { isBuiltIn } from '#app/plugins/notation.ts';
import { StaleReads } from '#checks/stale-reads.ts';
import { bindToCluster } from '#model/described-cluster.ts';
import { keyValueAccesses } from '#model/story/accesses.ts';
import type { Language } from '#model/language.ts';
import { isOwnCluster, type ProtocolPlugin } from '#model/plugin.ts';
import type { SettingNames } from '#model/setting-names.ts';
import type { StageView } from '#model/stage-view.ts';
import type { RoundTable } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { storyStrings, type StoryStrings } from './strings/en.ts';

export interface Voice {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly language: Language;
  /** Null if the protocol declares none. */
  readonly roundTable: RoundTable | null;
  /** Null unless the protocol is built in. */
  readonly stageView: StageView | null;
  readonly strings: StoryStrings;
  /** Null if the meaning of the commands is not known. */
  readonly staleReads: StaleReads | null;
  /** How conclusions refer to settings, by default by their keys. Null leaves them out. */
  readonly settingNames?: SettingNames | null;
  /** Conclusions give times instead of round numbers, for readers who may not see the rounds. */
  readonly citesTimes?: boolean;
}

/** `plugin` must be the variant for this scenario. Rejects if the story's code cannot be fetched. */
export async function loadVoice(plugin: ProtocolPlugin, scenario: Scenario, language: Language): Promise<Voice> {
  const [tables, views] = await Promise.all([plugin.roundTable?.(), isBuiltIn(plugin) ? plugin.stageView?.() : null]);
  const roundTable = tables?.[language] ?? null;
  const stageView = views?.[language] ?? null;
  const accesses = roundTable?.accesses ?? (plugin.spec?.touches === undefined ? null : keyValueAccesses);
  const staleReads = accesses && new StaleReads(accesses, Object.keys(scenario.disks).length === 0);
  const strings = forCluster({ plugin, scenario }, storyStrings[language]);
  return { plugin, scenario, language, roundTable, stageView, strings, staleReads };
}

/** Lets the functions in a table write their texts with the run's own names and sites. */
export function forCluster<T>({ plugin, scenario }: Pick<Voice, 'plugin' | 'scenario'>, table: T): T {
  return isOwnCluster(plugin, scenario) ? bindToCluster(table, scenario) : table;
}
