/**
 * Builds a server's initial disk from a scenario's description. `{ store: { x: '10' } }` gives values written before
 * the run, and `members` lists the servers that this one thinks are on the ring. With `replicasOnly: true`, the server
 * keeps only the keys of which it is a replica, so all servers can share one description whatever the settings are.
 */
import { tableOf } from '#base/key-table.ts';
import type { Env, Plain } from '#model/protocol.ts';
import { serversOn, type Fields } from '#protocols/shared/kit/text/disk.ts';
import { storeOn } from '#protocols/shared/kit/text/disk-contents.ts';
import type { Item } from '#protocols/shared/conflicts/node/items.ts';
import { BEFORE, initialVersion } from '#protocols/ring/node/items.ts';
import { foundingRing } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import { emptyDisk } from '#protocols/ring/node/server.ts';
import { conflicts } from '#protocols/ring/node/settings.ts';
import type { ServerDurable } from '#protocols/ring/node/state.ts';
import { inputError } from '#protocols/ring/strings/errors.ts';

/** Throws a TextError that says what is wrong with the disk. */
export function format(disk: Plain, env: Env): ServerDurable {
  const values = storeOn(disk, inputError, ['members', 'replicasOnly']);
  const members = serversOn(disk as Fields, 'members', env, inputError);
  const ring = foundingRing(members === null ? env : { config: {}, servers: members });
  const { replicasOnly = false } = disk as Fields;
  if (typeof replicasOnly !== 'boolean')
    throw inputError((says) => says.notASwitch('replicasOnly', JSON.stringify(replicasOnly)));
  const isReplica = (key: string) => routesOf(env, ring).at(positionOf(key)).natural.includes(env.self);
  const kept = replicasOnly ? values.filter(([key]) => isReplica(key)) : values;
  const slots = kept.map(([key, value]) => {
    const cell = { id: initialVersion(key, value), value, at: 0 };
    const item: Item =
      conflicts(env) === 'siblings'
        ? { entries: [[BEFORE, 1, [cell]]], anonymous: [] }
        : { entries: [], anonymous: [cell] };
    return [key, { item, actor: null }] as const;
  });
  return { ...emptyDisk(env), ring, store: tableOf(Object.fromEntries(slots)) };
}
