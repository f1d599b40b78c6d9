import { translate } from '#model/translation.ts';
import type { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';

export const table = translate<typeof failureReasonStrings>('failure-reasons', {
  'unknown-server': '没有这个节点',
  'no-voter-left': '变更后将没有投票成员',
  'no-members': '变更后将没有成员',
  'too-slow': '新节点没有及时追上',
  'not-a-voter': '该节点不是投票成员',
  'timed-out': '该节点没有及时接任',
  superseded: '另一次转移取代了它',
  'nobody-on-the-ring': '环上没有节点',
  'on-the-ring': '该节点已经在环上',
  'not-on-the-ring': '该节点不是环的正式成员',
  'somebody-moves': '另一个节点还在加入或退出',
  'last-on-the-ring': '该节点是环上的最后一个节点',
  'too-few-members': '剩余节点将凑不齐读或写的 Quorum',
  'not-in-doubt': '该节点没有存疑的事务',
  'wrong-type': '这个键保存的是另一种类型的值',
  NOREPLICAS: '已连接的从节点太少（NOREPLICAS）',
  MASTERDOWN: '该从节点与主节点的连接已断开（MASTERDOWN）',
  'connection lost': '连接已断开',
});
