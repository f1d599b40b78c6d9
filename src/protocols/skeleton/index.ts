/** The skeleton as an exhibit, with defaults for all that it does not say. It is in the page during development only. */
import { clientNotes } from '#protocols/client/verify/notes.ts';
import { exhibitWithDefaults } from '#protocols/kit/plugin.ts';
import { SKELETON_LAWS, SKELETON_RULES } from './verify/properties.ts';
import { SKELETON_LESSONS } from './scenarios/scenarios.ts';
import { skeleton } from './skeleton.ts';
import { skeletonCommands } from './text/commands.ts';
import { skeletonWords } from './strings/strings.ts';

const origin = { source: 'Reliable broadcast', rule: null };

export default exhibitWithDefaults({
  protocol: skeleton,
  words: skeletonWords,
  notes: { delivers: origin, 'known-already': { ...origin, rule: 'deliver-once' }, ...clientNotes(origin) },
  laws: SKELETON_LAWS,
  rules: SKELETON_RULES,
  commands: skeletonCommands,
  lessons: SKELETON_LESSONS,
});
