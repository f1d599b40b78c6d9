import type { trackGoalStrings } from '#protocols/own/track/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof trackGoalStrings>('trackGoals', {
  stableLeader: '某个节点在整整 1 秒内都是唯一的 Leader。',
  newLeader: 'n2 或 n3 当选 Leader。',
  oneOfTwoLeaders: 'n2 当选 Leader，最终只剩一个 Leader，并保持 500 ms。',
  noLeader: '没有节点当选 Leader。',
  n1StaysLeader: 'n1 赢得第一次选举，并在整整 1 秒内都是 Leader。',
  noWrite: 'n1 当选 Leader，且 c1 的写入没有成功。',
  write: 'c1 写入成功。',
  elevenWrites: 'c1 的第 11 次写入和 c2 的读取都成功。',
  tenthElection: 'n2 赢得第十次选举，且 c2 的读取返回 2。',
  read15: 'c2 读到 15。',
  anyLeader: '有节点当选 Leader。',
  n1Leads: 'n1 当选 Leader。',
  n2Leads: 'n2 当选 Leader。',
  n3Leads: 'n3 当选 Leader。',
  n1LeadsAgain: '最终 n1 是 Leader。',
  writeAndRead: 'c1 写入成功，且 c2 读到 1。',
  read: 'c2 读取成功。',
  read1: 'c2 读到 1。',
  read2: 'c2 读到 2。',
  read4: 'c2 读到 4。',
});
