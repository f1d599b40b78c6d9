/** English phrases shared by several string tables. */
import { plural, quantity } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import type { Role } from '#protocols/zab/node/state.ts';
import { NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';

export { list };

/** `n1 has`, `n1 and n2 have`, `nobody has`. */
export const nodesHave = (nodes: readonly NodeId[]) => `${list(nodes)} ${nodes.length > 1 ? 'have' : 'has'}`;

/** Formats a zxid as `2.5`, or as `nothing` if there is none. */
export const zxid = (zxid: Zxid) => (zxid === NO_ZXID ? 'nothing' : zxidText(zxid));

/** `2.5`, `2.5 and 2.6`. */
export const zxids = (ids: readonly Zxid[]) =>
  ids.length > 4 ? `${zxid(ids[0]!)} to ${zxid(ids.at(-1)!)}` : list(ids.map(zxid), 'nothing');

/** Where a history ends: `ends at 2.5`. */
export const historyEnd = (last: Zxid) => (last === NO_ZXID ? 'is empty' : `ends at ${zxid(last)}`);

/** A vote as elections compare it: `n3 (epoch 1, 1.4)`. An observer's vote for itself has a negative epoch. */
export const vote = (leader: NodeId, peerEpoch: number, last: Zxid) =>
  peerEpoch < 0
    ? `${leader} (an observer)`
    : `${leader} (epoch ${peerEpoch}, ${last === NO_ZXID ? 'no transactions' : zxid(last)})`;

/** `1 transaction`, `3 transactions`. */
export const transactions = (count: number) => quantity(count, 'transaction');

/** `1 transaction follows`, `3 transactions follow`. */
export const following = (count: number) => `${transactions(count)} ${plural(count, 'follows', 'follow')}`;

/** Describes each role as a predicate, such as `is the leader`. */
export const DOING: { readonly [R in Role]: string } = {
  LOOKING: 'is looking for a leader',
  FOLLOWING: 'follows a leader',
  LEADING: 'is the leader',
  OBSERVING: 'is an observer',
  STOPPED: 'has stopped',
};
