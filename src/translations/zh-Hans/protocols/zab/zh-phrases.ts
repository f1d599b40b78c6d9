/** Phrases shared by several of ZAB's tables. */
import type { NodeId } from '#model/protocol.ts';
import { NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import { list } from '#translations/zh-Hans/zh-text.ts';

export const zxid = (id: Zxid): string => (id === NO_ZXID ? '起点' : zxidText(id));

export const zxids = (ids: readonly Zxid[]): string =>
  ids.length > 4 ? `${zxid(ids[0]!)} 至 ${zxid(ids.at(-1)!)}` : list(ids.map(zxid));

/** A clause that says where a history ends. It can follow '的'. */
export const history = (last: Zxid): string => (last === NO_ZXID ? '事务历史为空' : `事务历史到 ${zxid(last)} 为止`);

export const vote = (leader: NodeId, peerEpoch: number, last: Zxid): string =>
  peerEpoch < 0
    ? `${leader}（Observer）`
    : `${leader}（epoch ${peerEpoch}，${last === NO_ZXID ? '没有事务' : zxid(last)}）`;

export const transactions = (count: number): string => `${count} 个事务`;
