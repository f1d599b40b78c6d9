/** English phrases that the stories of all protocols share, so that nodes and values are written the same way. */
import { joinList } from '#base/english.ts';
import { describedCluster } from '#model/described-cluster.ts';
import type { NodeId } from '#model/protocol.ts';
import { withSiteNames } from '#model/sites.ts';

/** In the user's own cluster, the servers follow the other nodes in the order of the scenario. */
export function compareNodes(a: NodeId, b: NodeId): number {
  const { servers = [], sites } = describedCluster() ?? {};
  const order = [...Object.values(sites?.of ?? {}), ...servers];
  return order.indexOf(a) - order.indexOf(b) || a.length - b.length || (a < b ? -1 : Number(a > b));
}

export const inOrder = (nodes: readonly NodeId[]): readonly NodeId[] => [...new Set(nodes)].toSorted(compareNodes);

/** The servers, with a site's name in place of all of its own. */
export function sitesOrServers(nodes: readonly NodeId[]): readonly string[] {
  const { servers = [], sites } = describedCluster() ?? {};
  return sites === undefined ? nodes : withSiteNames(sites, nodes, (node) => servers.includes(node));
}

/** 'n1, n2 and n3', in order and without repeats. It names every node, for instructions that the reader must follow. */
export function nodeNames(nodes: readonly NodeId[], conjunction: 'and' | 'or' = 'and'): string {
  return joinList(inOrder(nodes), conjunction);
}

const MOST_NAMED_SERVERS = 4;

/** The number of servers if there are too many to name, or else 0, and the nodes that are still named. */
export function countServers(nodes: readonly NodeId[]): { readonly count: number; readonly named: readonly NodeId[] } {
  const all = inOrder(nodes);
  const others = all.filter((node) => !(describedCluster()?.servers.includes(node) ?? /^n\d+$/.test(node)));
  const count = all.length - others.length;
  return count > MOST_NAMED_SERVERS ? { count, named: others } : { count: 0, named: all };
}

/** Like `nodeNames`, but more than four servers are counted: '8 servers and c1', or 'any of 8 servers'. */
export function nodeList(nodes: readonly NodeId[], conjunction: 'and' | 'or' = 'and'): string {
  const { count, named } = countServers(nodes);
  const counted = count === 0 ? [] : [`${conjunction === 'or' ? 'any of ' : ''}${count} servers`];
  return joinList([...counted, ...named], conjunction);
}

/** The nodes in their given order, or '8 other servers' and any clients. */
export function otherNodes(nodes: readonly NodeId[]): readonly string[] {
  const { count, named } = countServers(nodes);
  return count === 0 ? nodes : [`${count} other servers`, ...named];
}

/** The nodes with the verb that agrees with them: 'n1 votes', or 'n1 and n2 vote'. */
export function does(nodes: readonly NodeId[], one: string, many: string): string {
  return `${nodeList(nodes)} ${new Set(nodes).size === 1 ? one : many}`;
}

/** 'itself and n2', if `self` is among the nodes. */
export function withSelf(nodes: readonly NodeId[], self: NodeId): string {
  return joinList([
    ...(nodes.includes(self) ? ['itself'] : []),
    ...otherNodes(inOrder(nodes).filter((node) => node !== self)),
  ]);
}

/** The assignments of a command that only puts values, or null for any other command. */
export function assignmentsIn(command: string): readonly string[] | null {
  const puts = command.split(';').map((part) => /^put (\S+) (\S+)$/.exec(part.trim()));
  return puts.every((put) => put !== null) ? puts.map(([, key, value]) => `${key} = ${value}`) : null;
}

/** 'x = 1' for `put x 1`, and 'x = 1, y = 2' for two puts. Any other command is quoted. */
export function commandText(command: string): string {
  return assignmentsIn(command)?.join(', ') ?? `“${command}”`;
}

/** Like `commandText`, but for a label or a table, where any other command needs no quotes. */
export function commandLabel(command: string): string {
  return assignmentsIn(command)?.join(', ') ?? command;
}

/** Rewrites the puts that a sentence quotes: “put x 1” becomes “x = 1”. */
export function withAssignments(sentence: string): string {
  return sentence.replaceAll(/(?<=“)put [^”]+(?=”)/g, commandLabel);
}

/** The key of a command that only gets one value, or null. */
export function keyReadBy(command: string): string | null {
  return /^get ([^\s;]+)(?: [\w-]+)?$/.exec(command)?.[1] ?? null;
}

function lockRequestText(command: string): string | null {
  const [, op, lock] = /^(cycle|lock|rlock|unlock) (\S+)$/.exec(command) ?? [];
  if (op === undefined) return null;
  return op === 'cycle' ? `update of ${lock}` : `${op === 'rlock' ? 'shared lock' : op} request for ${lock}`;
}

/** A command as a bare noun: 'write x = 1', 'read of x' or 'request “cas x 1 2”'. */
export function requestText(command: string): string {
  const key = keyReadBy(command);
  if (key !== null) return `read of ${key}`;
  const assignments = assignmentsIn(command);
  if (assignments === null) return lockRequestText(command) ?? `request “${command}”`;
  return assignments.length === 1 ? `write ${assignments[0]}` : `transaction (${assignmentList(assignments)})`;
}

/** The writes of a transaction: 'x = 1, y = 2, z = 3', or 'x = 1, y = 2 and 6 more'. */
export function assignmentList(assignments: readonly string[]): string {
  return assignments.length > MOST_NAMED_WRITES ? shortList(assignments) : assignments.join(', ');
}

/** 'x = 1 and y = 2'. Of more than three, only the first two are named: 'x = 1, y = 2 and 3 more'. */
export function shortList(items: readonly string[]): string {
  return joinList(items.length > 3 ? [...items.slice(0, 2), `${items.length - 2} more`] : items);
}

/** Follows a sentence about a read from an outdated state, if the result was right all the same. */
export const ifCurrent = (isCurrent: boolean | undefined): string =>
  isCurrent ? ' The value happens to be current.' : '';

export const MOST_NAMED_WRITES = 4;

export const writeList = (writes: readonly string[]): string =>
  writes.length > MOST_NAMED_WRITES ? shortList(writes) : joinList(writes);

/** Begins a sentence with writes and the verb that agrees with them. Keys and values keep their case. */
export function writesDo(writes: readonly string[], one = 'is', many = 'are'): string {
  return `${writeList(writes).replace(/^the (?!=)/, 'The ')} ${writes.length === 1 ? one : many}`;
}
