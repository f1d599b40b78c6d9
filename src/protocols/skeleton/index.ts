/**
 * The skeleton plugin, with defaults for everything that it does not define. It is a draft, so only a checkout
 * offers it.
 */
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import { SKELETON_PROPERTIES, SKELETON_RULES } from './verify/properties.ts';
import { SKELETON_SCENARIOS } from './scenarios/scenarios.ts';
import { skeleton } from './skeleton.ts';
import { skeletonCommands } from './text/commands.ts';
import { skeletonStrings } from './strings/strings.ts';

const origin = { source: 'Chandra and Toueg 1996, §4', rule: null };

export default pluginWithDefaults({
  protocol: skeleton,
  strings: skeletonStrings,
  notes: { delivers: origin, 'known-already': { ...origin, rule: 'deliver-once' }, ...clientNotes(origin) },
  properties: SKELETON_PROPERTIES,
  rules: SKELETON_RULES,
  commands: skeletonCommands,
  scenarios: SKELETON_SCENARIOS,
  roundTable: async () => (await import('./story/story.ts')).skeletonRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).skeletonGlossary,
});
