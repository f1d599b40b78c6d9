/** The subject on the stage. A request keeps its colour from the user to the server and back. */
import { joinPhrases } from '#base/prose.ts';
import { isBalancer, type Durable, type Message, type State } from '#protocols/balancer/node/state.ts';
import type { Observed } from '#protocols/balancer/verify/observer.ts';
import { defineStageView, labelFor } from '#protocols/shared/kit/view/stage.ts';
import { generatorSummary, loadMessageView, workValues } from '#protocols/shared/load/view/nodes.ts';
import { algorithmName, exceptionsOf, troublesOf } from './nodes.ts';
import { wordsIn } from './view.ts';

export const balancerStageView = defineStageView<State, Message, Durable, Observed>((_, language) => {
  const words = wordsIn(language);
  return {
    server({ state }) {
      if (state === null || state.kind === 'client') return { values: [] };
      if (!isBalancer(state)) {
        const [trouble] = troublesOf(state, words);
        return { values: workValues(state, words.load), ...(trouble !== undefined && { role: '', detail: trouble }) };
      }
      const note = joinPhrases(exceptionsOf(state, words));
      return { values: [{ text: algorithmName(state, words), state: 'plain' }], note };
    },
    client: ({ state }) => generatorSummary(state?.kind === 'client' ? state : null, words.load),
    message: (message) =>
      message.type === 'Request' || message.type === 'Response' || message.type === 'Cancel'
        ? labelFor(loadMessageView(message, words.load).label, message.id)
        : null,
    request: () => null,
    result: () => null,
  };
});
