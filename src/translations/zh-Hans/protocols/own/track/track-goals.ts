import type { trackGoalStrings } from '#protocols/own/track/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof trackGoalStrings>('trackGoals', {
  stableLeader: '某个节点在整整 1 秒内都是唯一的 Leader。',
  newLeader: 'n2 或 n3 当选 Leader。',
  oneOfTwoLeaders: '起初有两个 Leader，之后只剩一个，并保持 500 ms。',
  anyLeader: '有节点当选 Leader。',
  n1Leads: 'n1 当选 Leader。',
  n2Leads: 'n2 当选 Leader。',
  n3Leads: 'n3 当选 Leader。',
  n1LeadsAgain: 'n1 再次当选 Leader。',
  writeAndRead: 'c1 写入成功，且 c2 读到 1。',
  read: 'c2 读取成功。',
  read1: 'c2 读到 1。',
  read2: 'c2 读到 2。',
  read4: 'c2 读到 4。',
});
