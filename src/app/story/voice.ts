/** Everything that is needed to tell one run in one language. */
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RoundTable } from '#model/story.ts';
import type { Scenario } from '#model/trace.ts';
import { storyStrings, type StoryStrings } from './strings/en.ts';

export interface Voice {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly language: Language;
  /** Null if the protocol declares none. */
  readonly roundTable: RoundTable | null;
  readonly strings: StoryStrings;
}

/** `plugin` must be the variant for this scenario. Rejects if the story's code cannot be fetched. */
export async function loadVoice(plugin: ProtocolPlugin, scenario: Scenario, language: Language): Promise<Voice> {
  const roundTable = (await plugin.roundTable?.())?.[language] ?? null;
  return { plugin, scenario, language, roundTable, strings: storyStrings[language] };
}
