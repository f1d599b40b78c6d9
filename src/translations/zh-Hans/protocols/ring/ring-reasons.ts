import { translate } from '#model/translation.ts';
import type { ringReasonStrings } from '#protocols/ring/strings/en-reasons.ts';

export const table = translate<typeof ringReasonStrings>('ring-reasons', {
  writeQuorum: '等待 W 个副本是一种权衡：W 越大，写入后能承受的故障越多；W 越小，需要响应的节点越少。',
  versions: '副本节点不投票，只是把收到的版本与已有版本比较，保留未被取代的版本。',
  acknowledged: '协调节点只等待 W 个副本，其余副本节点即使缓慢或宕机，也不会拖慢客户端。',
  readQuorum: '如果 R + W > N，且读写使用相同的 N 个节点，读取就会问到存过最近一次已确认写入的节点。',
  sloppy: '在宽松 Quorum 中，代替节点上的副本也计入 W，所以副本节点不可达时写入仍能成功。',
  hints: '键本身的副本节点可达时，读取会发往这些节点，所以副本必须送回去。',
  deletion: '接收方确认后节点才删除自己的副本，这样消息丢失也不会丢数据。',
  arcs: '键属于顺时针方向接下来的节点，所以成员变更只影响该节点之前的区间。',
  serves: '如果更早处理读取，它会查不到仍在传输中的键。',
});
