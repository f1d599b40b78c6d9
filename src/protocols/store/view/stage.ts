/** The store on the stage. Its picture already has the nodes' values, and a request keeps its colour throughout. */
import { defineStageView } from '#protocols/shared/kit/view/stage.ts';
import type { Replication } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';
import { storeMessages } from './messages.ts';

export function storeStageView(replication: Replication) {
  return defineStageView<State, Message, Durable, Observed>((_, language) => ({
    server: () => ({ values: [] }),
    message: storeMessages(replication, language).label,
    hasQuietResets: true,
    request: () => null,
    result: () => null,
  }));
}
