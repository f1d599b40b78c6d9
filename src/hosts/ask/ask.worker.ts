/** The entry point of the worker that searches for witnesses. It imports `app/play/ask`, which ranks them by their rounds. */
import { branchToAsk, loadAsker, type Answer } from '#app/play/ask/answer.ts';
import type { SearchJob } from '#app/play/ask/search-job.ts';

async function search({ trace, questions }: SearchJob): Promise<readonly Answer[]> {
  const { plugins } = await import('#protocols/index.ts');
  const plugin = await plugins.find(({ name }) => name === trace.scenario.protocol)!.load();
  const asker = await loadAsker(branchToAsk(plugin, trace));
  return questions.map((question) => asker!.answer(question));
}

self.onmessage = ({ data }: MessageEvent<SearchJob>) => {
  search(data)
    .then((answers) => self.postMessage(answers))
    .catch(reportError);
};
