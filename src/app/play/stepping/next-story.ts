/** Which story a conclusion offers next. */
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

export interface StoryAddress {
  readonly subject: string;
  /** Absent for the story with which the subject opens. */
  readonly scenarioId?: string;
}

/** A subject's last story leads to the next core subject. Returns null if the subject has no stories. */
export function nextStory({ protocol, scenarios }: ProtocolPlugin, scenarioId: string | null): StoryAddress | null {
  const stories = scenarios.filter(({ isStory }) => isStory);
  if (stories.length === 0) return null;
  const next = stories[stories.findIndex(({ id }) => id === scenarioId) + 1];
  if (next !== undefined) return { subject: protocol.name, scenarioId: next.id };
  const subjects = Object.keys(coreSubjectStrings[FIXED_LANGUAGE]);
  return { subject: subjects[(subjects.indexOf(protocol.name) + 1) % subjects.length]! };
}
