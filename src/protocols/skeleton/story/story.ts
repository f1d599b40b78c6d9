/** How the skeleton's runs are narrated in rounds. `known-already` is not listed, so ignored copies get no round. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import type { Durable, Message, NoteParams, ServerState } from '#protocols/skeleton/node/state.ts';
import { skeletonStoryStrings } from '#protocols/skeleton/strings/en-story.ts';

export const skeletonRoundTable = inEachLanguage((language) => {
  const strings = skeletonStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    lines: {
      delivers: {
        name: strings.deliver,
        weight: 'result',
        // Servers that deliver the same message in the same round share a sentence.
        same: ({ id }) => id,
        say: ({ text }, { nodes }) => strings.delivers(nodes, text),
      },
    },
  });
});
