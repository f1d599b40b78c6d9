/** The stage view of the plugin on screen. */
import { use, useMemo } from 'react';
import { readableStage } from '#app/plugins/notation.ts';
import type { StageView, ShownValue } from '#model/stage-view.ts';
import { inEachLanguage, type Localized } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { resultText } from '#model/result.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';
import { useLabState } from '#ui/shared/use-lab.ts';

const loading = new WeakMap<ProtocolPlugin, Promise<Localized<StageView>>>();

/** Suspends while the view is loading. */
export function useStageView(): StageView {
  const { plugin, branch, language } = useLabState(({ plugin, branch, language }) => ({ plugin, branch, language }));
  const views =
    loading.get(plugin) ??
    awaited(plugin.stageView?.() ?? Promise.resolve(defaultStageView(plugin)), () => loading.delete(plugin));
  loading.set(plugin, views);
  const view = use(views)[language];
  return useMemo(() => readableStage(branch, view), [branch, view]);
}

const DEFAULT_FIELDS = 2;

/**
 * The fallback for plugins without a stage view. It shows a server's badges or first fields, and the labels of
 * messages.
 */
export function defaultStageView({ views, commands }: ProtocolPlugin): Localized<StageView> {
  return inEachLanguage((language) => ({
    server(record, id) {
      const { badges, fields } = views[language].node(record, id);
      const texts =
        badges.length > 0 ? badges : fields.slice(0, DEFAULT_FIELDS).map((one) => `${one.name} = ${one.value}`);
      return { values: texts.map((text): ShownValue => ({ text, state: 'plain' })), showsTimer: true };
    },
    message: (message) => ({ text: views[language].message(message).label }),
    request: (command) => ({ text: commands.print(command) }),
    result: (command, result) => ({ text: [commands.print(command), resultText(result)].filter(Boolean).join(' → ') }),
  }));
}
