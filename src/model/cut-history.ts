/**
 * The rule of Reconnect: it restores every link of a node and of the clients placed at it, except those to nodes that are
 * still isolated, and those that a partition had cut before the node was isolated.
 *
 * The cut links cannot tell an isolated node from one that was left alone, so the rule reads the choices that cut them.
 */
import { renameLink } from './choice-nodes.ts';
import { withoutOverlaps, zoneIn, type Choice, type ChoiceOf } from './choice.ts';
import type { LinkId } from './ids.ts';
import type { NodeId } from './protocol.ts';
import { endsOf, linkId } from './world.ts';

type Group = readonly NodeId[];

export class CutHistory {
  private readonly nodes: Set<NodeId>;
  private readonly membersOf: (name: NodeId) => Group;
  private readonly cut = new Set<LinkId>();
  /** The cut links that separate the sides of a partition. */
  private readonly partitioned = new Set<LinkId>();
  private readonly isolated = new Set<NodeId>();
  /** The server from which each client has copied its cuts. */
  private readonly hosts = new Map<NodeId, NodeId>();

  /** `membersOf` expands the name of a zone. */
  constructor(nodes: Group, membersOf: (name: NodeId) => Group = (name) => [name]) {
    this.nodes = new Set(nodes);
    // A zone may list servers that have not been added yet.
    this.membersOf = (name) => (zoneIn(name) === null ? [name] : membersOf(name).filter((id) => this.nodes.has(id)));
  }

  get hasCuts(): boolean {
    return this.cut.size > 0;
  }

  /** False for a role such as `leader`. */
  knows(name: NodeId): boolean {
    return this.membersOf(name).every((id) => this.nodes.has(id));
  }

  /** In a plan, only `isolate` isolates. Its line lists the isolated nodes one by one, and then the rest. */
  recordLine(line: Choice): void {
    const named = line.type === 'partition' && line.keepsCuts ? line.groups.slice(0, -1) : [];
    const singles = named.filter(({ length }) => length === 1).map(([name]) => this.membersOf(name!));
    this.record(line, () => singles.filter((members) => this.isAlone(members)).flat());
  }

  /**
   * A run records Isolate as an ordinary partition or cut, so any that takes a node's last link isolates it. A node that
   * only loses its links to the nodes that are isolated by the same event has been left alone. The same goes for `sites`.
   */
  recordEvent(choice: Choice, sites: Group = []): void {
    this.record(choice, (newCuts) => {
      const isolated: NodeId[] = [];
      const ends = newCuts.map(endsOf);
      const hadOwnLink = (group: Group): boolean =>
        ends.some(
          ([from, to]) =>
            group.includes(from) !== group.includes(to) && !isolated.includes(from) && !isolated.includes(to),
        );
      for (const node of new Set(choice.type === 'partition' ? choice.groups.flat() : ends.flat())) {
        const groups = [[node], ...sites.map(this.membersOf).filter((members) => members.includes(node))];
        isolated.push(...(groups.find((group) => hadOwnLink(group) && this.isAlone(group)) ?? []));
      }
      return isolated;
    });
  }

  /** Reconnects the nodes in turn. Returns the links to restore, whether or not they are cut. */
  reconnect(names: Group): readonly LinkId[] {
    const { nodes, isolated, hosts, partitioned } = this;
    const links = names.flatMap(this.membersOf).flatMap((node) => {
      const returning = [node, ...[...hosts.keys()].filter((client) => hosts.get(client) === node)];
      const wasIsolated = isolated.has(node);
      for (const id of returning) isolated.delete(id);
      const others = [...nodes].filter((id) => !isolated.has(id));
      return linksJoining(returning, others).filter((link) => !(wasIsolated && partitioned.has(link)));
    });
    this.restore(links);
    return [...new Set(links)];
  }

  /** `findIsolated` is called once the choice's links are cut, with those that were not cut before. */
  private record(choice: Choice, findIsolated: (newCuts: readonly LinkId[]) => Group): void {
    if (choice.type === 'heal') this.restore([...this.cut]);
    else if (choice.type === 'mend') this.restore(this.expandLinks(choice.links));
    else if (choice.type === 'client') this.placeClient(choice);
    else if (choice.type === 'server') this.addServer(choice);
    else if (choice.type === 'cut') this.isolate(findIsolated(this.addCuts(this.expandLinks(choice.links))));
    else if (choice.type === 'partition') {
      const groups = withoutOverlaps(choice.groups.map((group) => group.flatMap(this.membersOf)));
      if (!choice.keepsCuts) this.restore(groups.flatMap((group) => linksJoining(group, group)));
      this.isolate(findIsolated(this.addCuts(linksAcross(groups))));
      const sides = groups.filter((group) => !group.every((id) => this.isolated.has(id)));
      for (const link of linksAcross(sides)) this.partitioned.add(link);
    }
  }

  /** Returns the links that were not cut yet. */
  private addCuts(links: readonly LinkId[]): readonly LinkId[] {
    const added = links.filter((link) => !this.cut.has(link));
    for (const link of added) this.cut.add(link);
    return added;
  }

  /** A client that is isolated by name no longer follows its server. */
  private isolate(nodes: Group): void {
    for (const node of nodes) {
      this.isolated.add(node);
      this.hosts.delete(node);
    }
  }

  private restore(links: readonly LinkId[]): void {
    for (const link of links.filter((one) => this.cut.delete(one))) {
      this.partitioned.delete(link);
      for (const id of endsOf(link)) this.isolated.delete(id);
    }
    for (const client of this.hosts.keys()) if (!this.hasCutLink(client)) this.hosts.delete(client);
  }

  /** The client gets the cuts of its server, as it does in the kernel. */
  private placeClient({ node: client, to: server }: ChoiceOf<'client'>): void {
    this.nodes.add(client);
    const toServer = (id: NodeId): NodeId => (id === client ? server : id);
    for (const link of linksJoining([client], [...this.nodes])) {
      const [from, to] = endsOf(link);
      for (const links of [this.cut, this.partitioned])
        copyMembership(links, linkId(toServer(from), toServer(to)), link);
    }
    copyMembership(this.isolated, server, client);
    if (this.hasCutLink(client)) this.hosts.set(client, server);
    else this.hosts.delete(client);
  }

  /** The server gets the cuts that its neighbour, or every node of its site, has. */
  private addServer({ node, to }: ChoiceOf<'server'>): void {
    const models = this.membersOf(to);
    for (const link of linksJoining([node], [...this.nodes])) {
      const copied = models.map((model) => renameLink(link, (id) => (id === node ? model : id)));
      for (const links of [this.cut, this.partitioned]) if (copied.every((one) => links.has(one))) links.add(link);
    }
    if (models.every((id) => this.isolated.has(id))) this.isolated.add(node);
    this.nodes.add(node);
  }

  private hasCutLink(node: NodeId): boolean {
    return linksJoining([node], [...this.nodes]).some((link) => this.cut.has(link));
  }

  private isAlone(members: Group): boolean {
    const others = [...this.nodes].filter((id) => !members.includes(id));
    return linksJoining(members, others).every((link) => this.cut.has(link));
  }

  private expandLinks(links: readonly LinkId[]): readonly LinkId[] {
    return links.map(endsOf).flatMap(([from, to]) => linksFrom(this.membersOf(from), this.membersOf(to)));
  }
}

function linksFrom(senders: Group, receivers: Group): readonly LinkId[] {
  return senders.flatMap((from) => receivers.filter((to) => to !== from).map((to) => linkId(from, to)));
}

/** The links in both directions between each node of one group and each node of the other. */
function linksJoining(some: Group, others: Group): readonly LinkId[] {
  return some.flatMap((a) => others.flatMap((b) => (a === b ? [] : [linkId(a, b), linkId(b, a)])));
}

function linksAcross(groups: readonly Group[]): readonly LinkId[] {
  return groups.flatMap((group, index) => linksJoining(group, groups.slice(index + 1).flat()));
}

/** Makes `copy` a member of the set exactly if `original` is one. */
function copyMembership<T>(set: Set<T>, original: T, copy: T): void {
  if (set.has(original)) set.add(copy);
  else set.delete(copy);
}
