/**
 * How everything outside a plugin looks at it. What the kernel puts on the wire by itself is answered for here, in the
 * lab's own words, so that no plugin is ever asked about a message that is not its own.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import type { Cluster, MessageView, View } from '#model/view.ts';
import { RESET } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import { appStrings } from '#app/strings/strings.ts';

const known = new WeakMap<ProtocolPlugin, Map<Language, View>>();

/** The plugin's view in that language; always the same object, for its looks are remembered by it. */
export function viewOf(plugin: ProtocolPlugin, language: Language): View {
  const views = known.get(plugin) ?? new Map<Language, View>();
  known.set(plugin, views);
  const view = views.get(language) ?? answering(plugin.views[language], language);
  views.set(language, view);
  return view;
}

function answering(view: View, language: Language): View {
  const { reset } = appStrings[language];
  const look: MessageView = {
    type: reset.type,
    letter: '',
    label: reset.label,
    kind: 'request',
    answer: null,
    epoch: null,
    fields: [],
  };
  return {
    ...view,
    message: (message) => (message === RESET ? look : view.message(message)),
    epochsRise: view.epochsRise ?? true,
  };
}

/** What is drawn of a run's servers: the same at all its moments, so that nothing moves while one travels in it. */
export function clusterOf({ plugin, scenario, checkStates }: Branch): Cluster {
  return plugin.views[FIXED_LANGUAGE].cluster?.(checkStates.at(-1)!.observed) ?? scenario;
}
