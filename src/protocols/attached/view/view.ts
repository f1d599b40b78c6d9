/** How a run of attached programs looks. */
import type { View } from '#model/view.ts';
import type { Observed } from '#protocols/attached/verify/observer.ts';
import type { Durable, Message, State } from '#protocols/attached/node/state.ts';
import type { AttachedWords } from '#protocols/attached/strings/types.ts';
import { eventText } from './events.ts';
import { messageView } from './messages.ts';
import { nodeView } from './nodes.ts';
import type { Processes } from './processes.ts';
import { programPanels } from './program-panels.ts';
import { workloadPanels } from './workload-panels.ts';

const MARKS = ['following', 'store', 'request', 'reply', 'repeated'] as const;

export function attachedView(
  all: AttachedWords,
): View<State, Message, Durable, Observed & { readonly processes: Processes }> {
  const words = all.view;
  const programs = programPanels(words);
  return {
    node: (record, id) => nodeView(record, id, words),
    message: (message) => messageView(message, words),
    event: (moment, was) => eventText(moment, was, words),
    cluster: ({ processes }) => processes.cluster,
    panels: ({ world }, observed) => [
      ...programs(world, observed.processes),
      ...workloadPanels(observed, all).map((panel) => ({ ...panel, tab: words.workloadTab })),
    ],
    legend: MARKS.map((mark) => ({ mark, text: words.legend[mark] })),
  };
}
