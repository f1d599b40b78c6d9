import type { exampleStrings } from '#app/own/examples/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof exampleStrings>('examples', {
  broadcast: { title: '广播', text: '可靠广播：即使发送方崩溃，消息也能传开。' },
  'primary-backup': { title: '主从复制', text: '主节点把每次写入复制到从节点之后才回复。' },
  paxos: { title: 'Paxos', text: '各节点经过两个阶段，就一个值达成一致。' },
  raft: { title: 'Raft', text: '按论文图 2 实现的选举和日志复制。' },
  chain: { title: '链式复制', text: '写入从链头进入，读取由链尾处理。' },
  viewstamped: { title: 'Viewstamped Replication', text: '主节点为请求排序，更换主节点靠视图变更。' },
  pbft: { title: 'PBFT', text: '4 个节点中即使有 1 个撒谎，也能达成一致。' },
  kafka: { title: 'Kafka 复制', text: '同步副本集合（ISR）、高水位和 Unclean Leader 选举。' },
  'chandy-lamport': { title: 'Chandy-Lamport', text: '借助 FIFO 链路上的标记，记录一致的全局状态。' },
  bully: { title: 'Bully 选举', text: '运行中编号最大的节点胜出。' },
  counter: { title: 'CRDT 计数器', text: '各节点独立计数，再通过 Gossip 收敛。' },
});
