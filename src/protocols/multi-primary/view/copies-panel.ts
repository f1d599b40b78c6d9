/** The main picture: every server's copy of each key with its timestamp or version vector, and the lost updates. */
import { toObject, valueAt } from '#base/key-table.ts';
import { joinClauses, withRemark } from '#base/prose.ts';
import type { CopyValue, ShownCopy } from '#model/panels/copies-panel.ts';
import { colourOfValue } from '#model/stage-view.ts';
import type { Panel, Statement } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Item } from '#protocols/shared/conflicts/node/items.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { TYPE_OF } from '#protocols/multi-primary/node/commands.ts';
import { valueOf, valueText, winnerOf, type Copy } from '#protocols/multi-primary/node/copy.ts';
import { vectorText } from '#protocols/multi-primary/node/vector.ts';
import type { ViewStrings } from '#protocols/multi-primary/strings/en-view.ts';
import { listDiffering, storeOf, type ClusterWorld, type Observed } from '#protocols/multi-primary/verify/observer.ts';
import { hasSeen, listUpdates, type Update } from '#protocols/multi-primary/verify/updates.ts';

type Strings = ViewStrings['copies'];

const MAX_KEYS = 12;
const MAX_LOST = 4;

export function copiesPanel(world: ClusterWorld, observed: Observed, strings: Strings): Panel {
  const { servers, updates, lost, repairs } = observed;
  const differing = listDiffering(observed);
  const keys = Object.keys(toObject(updates));
  const rows = keys.slice(-MAX_KEYS).map((key) => {
    const all = listUpdates(valueAt(updates, key));
    const copies = servers.map((server) => valueAt(storeOf(world, server), key));
    return {
      key,
      kind: strings.types[copies.find((copy) => copy !== undefined)?.type ?? TYPE_OF[all[0]!.write.op]],
      copies: copies.map((copy, column): ShownCopy => {
        const missing = all.filter((update) => !hasSeen(copy?.vector ?? {}, update)).length;
        const { values, details } = describeCopy(copy, strings);
        const server = servers[column]!;
        const origin = originOf(copy, server, all, valueAt(repairs, `${server} ${key}`), strings);
        return { values, details: [...details, ...origin], lag: missing === 0 ? null : strings.missing(missing) };
      }),
    };
  });
  const overdrawn = keys.flatMap((key): readonly Statement[] => {
    const { total } = valueAt(updates, key)!.soFar;
    return total < 0 ? [statement('bad', strings.overdrawn(key, total))] : [];
  });
  return {
    type: 'copies',
    id: 'copies',
    title: strings.title,
    lines: [
      differing.length === 0 ? statement('plain', strings.same) : statement('warn', strings.differ(differing)),
      ...overdrawn,
      ...(keys.length > MAX_KEYS ? [statement('muted', strings.someKeys(MAX_KEYS, keys.length))] : []),
    ],
    corner: strings.key,
    servers: servers.map((node) => {
      const { status, clock } = world.nodes[node]!;
      const skew = Math.round(clock.reading + (world.now - clock.at) * clock.rate - world.now);
      return { node, isDown: status === 'down', remark: skew === 0 ? null : strings.skew(skew) };
    }),
    rows,
    losses: [
      {
        title: strings.lost(lost.length > MAX_LOST ? MAX_LOST : null),
        items: lost.slice(-MAX_LOST).map((loss) => ({ label: loss.command, text: strings.loss(loss) })),
      },
    ],
    empty: strings.empty,
  };
}

/** Says which server accepted the write that a last-writer-wins register holds, or which one repaired the copy. */
function originOf(
  copy: Copy | undefined,
  server: NodeId,
  updates: readonly Update[],
  repairedBy: NodeId | undefined,
  strings: Strings,
): readonly string[] {
  const id = winnerOf(copy)?.id;
  const origin = updates.find((one) => `${one.op}@${one.server}` === id)?.server;
  if (origin === server) return [strings.writtenHere];
  if (repairedBy !== undefined) return [strings.caughtUp(repairedBy)];
  return origin === undefined ? [] : [strings.writtenAt(origin)];
}

const shown = (text: string): CopyValue => ({ text, colour: colourOfValue(text) });

function describeCopy(copy: Copy | undefined, strings: Strings): Omit<ShownCopy, 'lag'> {
  const orPlaceholder = (values: readonly CopyValue[], text: string) =>
    values.length > 0 ? values : [{ text, colour: null }];
  if (copy === undefined) return { values: orPlaceholder([], strings.noValue), details: [] };
  const vector = strings.vector(vectorText(copy.vector));
  if (copy.type === 'counter') {
    const parts = [copy.increments, copy.decrements].map(vectorText);
    const details = [strings.increments, strings.decrements].flatMap((say, i) => (parts[i] ? [say(parts[i])] : []));
    return { values: [shown(valueText(copy)!)], details };
  }
  if (copy.type === 'set')
    return {
      values: orPlaceholder((valueOf(copy) as readonly string[]).map(shown), strings.noElements),
      details: [vector],
    };
  const winner = winnerOf(copy);
  if (winner === undefined) return { values: orPlaceholder(siblingsOf(copy.item), strings.deleted), details: [vector] };
  const values = winner.value === null ? [] : [shown(winner.value)];
  return { values: orPlaceholder(values, strings.deleted), details: [strings.timestamp(winner.at)] };
}

function siblingsOf({ entries }: Item): readonly CopyValue[] {
  return entries.flatMap(([server, counter, cells]) =>
    cells.flatMap(({ value }, i) => (value === null ? [] : [{ ...shown(value), version: `${server}:${counter - i}` }])),
  );
}

/** Formats a copy on one line, for example `tea (timestamp 110; seen n1:1)`. */
export function copyText(copy: Copy, strings: Strings): string {
  const details = new Set([...describeCopy(copy, strings).details, strings.vector(vectorText(copy.vector))]);
  return withRemark(valueText(copy) ?? strings.deleted, joinClauses([...details]));
}
