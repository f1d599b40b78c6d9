/** The store's nodes, messages and panels. */
import type { Language } from '#model/language.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { Cluster, LegendMark, View } from '#model/view.ts';
import { linkId } from '#model/world.ts';
import type { Replication } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import { topologyOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';
import { storeFocus } from './focus.ts';
import { keysPanel } from './keys.ts';
import { storeMessages } from './messages.ts';
import { nodeView, wordsIn } from './nodes.ts';
import { statePanels } from './panels.ts';
import { pathPanel } from './path.ts';
import { hasSteadyLoad } from './shards.ts';
import { systemView } from './system.ts';
import { requestsPanel, trafficPanel } from './traffic.ts';

/** The picture shows flows instead of links, so a link is drawn only while it has a fault. */
const drawsLink: NonNullable<Cluster['drawsLink']> = (a, b, links) => linkId(a, b) in links || linkId(b, a) in links;

export function storeView(
  replication: Replication,
  language: Language,
  { properties }: Pick<ProtocolStrings, 'properties'>,
): View<State, Message, Durable, Observed> {
  const words = wordsIn(language);
  const { own } = words;
  const message = storeMessages(replication, language).view;
  return {
    node: (record, id) => nodeView(record, id, words),
    message,
    panels(moment, observed, run = []) {
      const state = statePanels(moment.world, observed, own, properties);
      if (hasSteadyLoad(moment.world)) return [trafficPanel(moment, run, own), ...state];
      const requests = [requestsPanel(moment, run, own), pathPanel(moment, run, own, message)];
      return [keysPanel(moment, observed, own), ...requests, ...state];
    },
    cluster: ({ config }) => ({ servers: topologyOf(config).servers, drawsLink }),
    system: (scenario, world, earlier) => systemView(scenario, world, earlier, words),
    focus: storeFocus(own),
    decisionsAreRoutine: true,
    legend: Object.entries(own.legend).map(([mark, text]) => ({ mark: mark as LegendMark, text })),
  };
}
