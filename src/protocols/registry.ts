/**
 * The only list of protocols. The page, the command line, the library and its `ProtocolName` type derive from it.
 * This file must not import anything statically, because its declarations are published with the library's.
 */

export interface Registration {
  /** The protocol's name, which is also the name of its folder. */
  readonly name: string;
  /** The heading under which the page lists the protocol. */
  readonly group?: 'locks';
  /** A draft is offered only by `npm run dev`. */
  readonly draft?: true;
}

/** Lists show the protocols in this order, and the page starts with the first. */
export const REGISTRY = [
  { name: 'raft' },
  { name: 'paxos' },
  { name: 'multi-paxos' },
  { name: 'zab' },
  { name: 'two-phase' },
  { name: 'three-phase' },
  { name: 'ring' },
  { name: 'sharded' },
  { name: 'zookeeper-lock', group: 'locks' },
  { name: 'etcd-lock', group: 'locks' },
  { name: 'consul-lock', group: 'locks' },
  { name: 'chubby', group: 'locks' },
  { name: 'redis-lock', group: 'locks' },
  { name: 'redlock', group: 'locks' },
  { name: 'row-lock', group: 'locks' },
  { name: 'skeleton', draft: true },
] as const satisfies readonly Registration[];

export type ReleasedName = Exclude<(typeof REGISTRY)[number], { readonly draft: true }>['name'];

/**
 * Imports the `index.ts` of a protocol's folder. Vite expands the path into a table of the folders that exist. The import
 * is in this file so that registering a protocol also invalidates any cached copy of that table.
 */
export function importPlugin(name: string): Promise<{ readonly default: unknown }> {
  return import(`./${name}/index.ts`);
}
