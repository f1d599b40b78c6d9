/** Which servers the user sees at one moment. The stage, the menus and the sentences all count from this. */
import type { NodeId } from './protocol.ts';
import type { Sites } from './sites.ts';

type Nodes = readonly NodeId[];

export interface Roster {
  /** The servers that make up the cluster's size, including those that are down, joining or leaving. */
  readonly members: Nodes;
  /** All other servers. */
  readonly spares: Nodes;
  /** The spares that are not drawn. */
  readonly offstage: Nodes;
  /** Where all nodes are, if the cluster has sites. */
  readonly sites?: Sites;
}

/** The nodes of a group that a sentence names or counts. Spares are left out, unless the group has no member. */
export function mentionedAmong({ members, spares, offstage }: Roster, nodes: Nodes): Nodes {
  const omitted = nodes.some((node) => members.includes(node)) ? spares : offstage;
  return nodes.filter((node) => !omitted.includes(node));
}
