/** The worker's side of `search-job.ts`. */
import type { PluginSource } from '#model/plugin.ts';
import { branchToAsk, loadAsker } from './answer.ts';
import type { SearchJob } from './search-job.ts';

export function serveSearches(plugins: readonly PluginSource[]): void {
  const search = async ({ trace, questions }: SearchJob): Promise<void> => {
    const plugin = await plugins.find(({ name }) => name === trace.scenario.protocol)!.load();
    const asker = await loadAsker(branchToAsk(plugin, trace));
    self.postMessage(questions.map((question) => asker!.answer(question)));
  };
  self.onmessage = ({ data }: MessageEvent<SearchJob>) => void search(data).catch(reportError);
}
