/** The servers on the ring: their tokens, the keys on each, and the keys that a join or leave moves. */
import type { NodeId } from '#model/protocol.ts';
import type { CopiesOption, KeyColumn, RingChange, RingSeat, ServerRing } from '#model/panels/server-ring.ts';
import { statusOf } from '#protocols/ring/node/membership.ts';
import { CIRCLE, positionOf, tokensOf } from '#protocols/ring/node/routes.ts';
import { foundersIn, numberSetting, positionsIn } from '#protocols/ring/node/settings.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { stopOf, takeCensus } from './census.ts';
import type { RingContents } from './contents.ts';
import { ringRoster } from './roster.ts';
import { summaryOf } from './summary.ts';
import { walkOf } from './walk.ts';

export function serverRingOf(contents: RingContents, strings: ViewStrings): ServerRing {
  const { observed, focus, change } = contents;
  const seats = seatsOf(contents);
  // The ring is cut open at a founder's token, so that no column moves when a server joins or leaves.
  const start = 1 + Math.max(...foundersIn(observed).flatMap((node) => tokensOf(observed, node)));
  const along = (position: number): number => (position - start + CIRCLE) % CIRCLE;
  const columns = takeCensus(contents)
    .map((column) => withDeletedCopies(contents, column))
    .toSorted((a, b) => along(positionOf(a.key)) - along(positionOf(b.key)));
  const followsRing = !isPlain(contents) && seats.every(({ tokens }) => tokens.length === 1);
  const hasCopies = (node: NodeId): boolean => columns.some(({ cells }) => node in cells);
  const rows = seats
    .filter(({ node, isMember, isDown }) => isMember || node === change?.node || (!isDown && hasCopies(node)))
    .toSorted((a, b) => (followsRing ? along(a.tokens[0]! * CIRCLE) - along(b.tokens[0]! * CIRCLE) : 0));
  return {
    seats,
    rows: rows.map(({ node }) => node),
    columns,
    isPlain: isPlain(contents),
    walk: focus.operation && walkOf(contents, focus.operation, columns, strings.walk),
    change: changeOf(contents, strings.change),
    copies: copiesOptions(contents, strings),
    summary: summaryOf(contents, columns, isPlain(contents), strings.summary),
  };
}

/** A copy that a server other than a replica has deleted stays in the picture, struck out. */
function withDeletedCopies({ focus }: RingContents, column: KeyColumn): KeyColumn {
  const cells = { ...column.cells };
  for (const [node, { key, home }] of Object.entries(focus.former))
    if (key === column.key)
      cells[node] ??= { state: 'dropped', isStored: false, wasStored: false, ...(home && { formerHome: home }) };
  return { ...column, cells };
}

/** Every server is a replica of every key, and there are no virtual nodes, chosen positions or moving keys to show. */
function isPlain({ observed, ring, change }: RingContents): boolean {
  return (
    change === null &&
    numberSetting(observed, 'tokens') === 1 &&
    numberSetting(observed, 'copies') >= observed.servers.length &&
    positionsIn(observed).size === 0 &&
    observed.servers.every((node) => statusOf(ring, node) === 'normal')
  );
}

/** One to three copies, as far as there are servers for them. Reads and writes then need a majority of the copies. */
function copiesOptions({ observed }: RingContents, { summary: says }: ViewStrings): readonly CopiesOption[] {
  const chosen = numberSetting(observed, 'copies');
  const possible = [1, 2, 3].filter((count) => count <= foundersIn(observed).length);
  return [...new Set([...possible, chosen])].map((count) => {
    const quorum = Math.floor(count / 2) + 1;
    const config = { copies: count, readQuorum: quorum, writeQuorum: quorum };
    return { count, isChosen: count === chosen, config, text: says.switchTo(count, quorum) };
  });
}

function seatsOf({ world, observed, ring }: RingContents): readonly RingSeat[] {
  const { members, offstage } = ringRoster(world, observed, ring);
  return observed.servers.map((node) => ({
    node,
    tokens: tokensOf(observed, node).map((token) => token / CIRCLE),
    isMember: members.includes(node),
    isDown: stopOf(world, node) === 'down',
    isOffstage: offstage.includes(node),
  }));
}

function changeOf({ change }: RingContents, says: ViewStrings['change']): RingChange | null {
  if (change === null) return null;
  const { node, isJoin, keys, reassigned, modulo } = change;
  return {
    newcomer: isJoin ? node : null,
    keys: reassigned.map(({ key }) => key),
    count: says.count(reassigned.length, keys.length),
    caption: says.caption,
    ...(modulo !== null && { comparison: { ring: reassigned.length, modulo, all: keys.length } }),
  };
}
