/** Long names lose the parts that all servers share, so that `etcd-fra-1` fits in a circle as `fra-1`. */
import { cachedPerObject } from '#base/maps.ts';
import type { NodeId } from '#model/protocol.ts';

/** Names of up to this many characters fit in a circle as they are. */
const SHORT_LENGTH = 6;

export const shortNames = cachedPerObject((servers: readonly NodeId[]): ReadonlyMap<NodeId, string> => {
  const isLong = servers.length > 1 && servers.some(({ length }) => length > SHORT_LENGTH);
  const names = isLong ? dropSharedParts(servers) : servers;
  return new Map(servers.map((id, index) => [id, names[index]!]));
});

/** Drops the parts between `-`, `.` and `_` with which all names begin or end. Different names stay different. */
export function dropSharedParts(names: readonly string[]): readonly string[] {
  for (const edge of [/^[^-._]*[-._]/, /[-._][^-._]*$/]) {
    const [first, ...others] = names.map((name) => edge.exec(name)?.[0]);
    if (first !== undefined && others.every((part) => part === first))
      return dropSharedParts(names.map((name) => name.replace(edge, '')));
  }
  return names;
}
