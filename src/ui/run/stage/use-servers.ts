/** The servers' names for menus and dialogs, and the groups of servers that can reach each other. */
import { clusterOf, serversOnStage } from '#app/plugins/plugin-view.ts';
import { momentOf } from '#app/state.ts';
import { joinPhrases } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { useProtocolStrings, useLabState, useView, useStrings } from '#ui/shared/use-lab.ts';
import { groupsOf, isCut, type Groups } from './links/groups.ts';
import { lookOfNode } from '#ui/run/looks.ts';
import { epochName, stateName } from './names.ts';
import { stageStrings } from './strings/en.ts';

interface Server {
  readonly id: NodeId;
  /** A text such as 'n3, leader, term 2'. */
  readonly name: string;
  /** The name without the id. */
  readonly note: string;
  /** See `NodeView`. */
  readonly store: boolean;
}

export function useServers(): readonly Server[] {
  const strings = useStrings(stageStrings);
  const view = useView();
  const protocolStrings = useProtocolStrings();
  const { world } = useLabState(momentOf);
  const drawn = useLabState((state) => serversOnStage(state.branch, momentOf(state).world));
  return drawn.map((id) => {
    const record = world.nodes[id]!;
    const look = lookOfNode(view, record, id);
    const parts = record.status === 'down' ? [] : [look.role, epochName(protocolStrings, look)];
    const phrases = [...parts, stateName(strings, record)].filter((part) => part !== null);
    return { id, store: look.store === true, name: joinPhrases([id, ...phrases]), note: joinPhrases(phrases) };
  });
}

export function useGroups(): Groups {
  const { links } = useLabState(momentOf).world;
  const servers = useLabState((state) => clusterOf(state.branch, momentOf(state).world).servers);
  return groupsOf(servers, (a, b) => isCut(links, a, b));
}
