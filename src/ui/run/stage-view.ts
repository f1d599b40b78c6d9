/** The stage view of the plugin on screen. */
import { use, useMemo } from 'react';
import { defaultStageView } from '#app/plugins/default-stage-view.ts';
import { readableStage } from '#app/plugins/notation.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Localized } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';
import { useLabState } from '#ui/shared/use-lab.ts';
import { useTopics } from './use-round.ts';

const loading = new WeakMap<ProtocolPlugin, Promise<Localized<StageView>>>();

/** Returns the same promise for the same plugin, so that React suspends only once. */
export function loadStageViews(plugin: ProtocolPlugin): Promise<Localized<StageView>> {
  const views =
    loading.get(plugin) ??
    awaited(plugin.stageView?.() ?? Promise.resolve(defaultStageView(plugin)), () => loading.delete(plugin));
  loading.set(plugin, views);
  return views;
}

/** Suspends while the view is loading. */
export function useStageView(): StageView {
  const { plugin, branch, language } = useLabState(({ plugin, branch, language }) => ({ plugin, branch, language }));
  const view = use(loadStageViews(plugin))[language];
  const { config } = branch.scenario;
  const configured = useMemo(
    (): StageView => ({ ...view, message: (message, topics) => view.message(message, topics, config) }),
    [view, config],
  );
  return useMemo(() => readableStage(branch, configured), [branch, configured]);
}

/** The same view, in which the servers show what the narration is about. */
export function useNarratedStageView(): StageView {
  const topics = useTopics();
  const view = useStageView();
  return useMemo((): StageView => {
    if (topics === undefined) return view;
    return {
      ...view,
      server: (record, id, observed) => view.server(record, id, observed, topics),
      note: (id, recent, observed) => view.note?.(id, recent, observed, topics),
      message: (message) => view.message(message, topics),
    };
  }, [view, topics]);
}
