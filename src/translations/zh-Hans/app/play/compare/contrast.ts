import type { contrastStrings } from '#app/play/compare/strings/en-contrast.ts';
import { roughDuration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

const OUTCOMES = { ok: '成功', fail: '失败', unknown: '结果未知', pending: '仍在等待' };
const returned = (value: string): string => (value ? `返回“${value}”` : '没有返回值');

export const table = translate<typeof contrastStrings>('contrast', {
  inRun: (letter) => zh`在运行 ${letter} 中`,
  withSystem: (name) => zh`使用${name}时`,
  request: (client, command) => zh`${client} 的请求“${command}”`,
  violation: (property, here, there) => [
    here === null ? `“${property}”` : `“${property}”${here}成立，但`,
    `${there}被违反。`,
  ],
  failure: (property, here, there) => [`“${property}”${here}成立，但`, `${there}不成立。`],
  loss: (few, here, many, there) => [
    few === 0 ? `${here}没有丢失已确认的写入，但` : `${here}丢失了 ${few} 次已确认的写入，但`,
    `${there}丢失了 ${many} 次。`,
  ],
  knownLoss: (count, there) => [`${there}，`, `丢失了 ${count} 次已确认的写入。`],
  outcome: (request, good, here, bad, there) => [
    `${request}${here}${OUTCOMES[good]}，但`,
    `${there}${OUTCOMES[bad]}。`,
  ],
  result: (request, one, here, other, there) => [
    `${request}${here}${returned(one)}，但`,
    `${there}${returned(other)}。`,
  ],
  halt: (there) => [`${there}，`, '集群无法继续工作。'],
  knownHalt: (here, there) => [`${here}集群能否继续工作无法预测，但`, `${there}肯定不能。`],
  blockage: (sentence, there) => [`${there}：`, sentence],
  noneRunning: '没有节点在运行。',
  stuck: (nodes, there) => [zh`${joinList(nodes)} 只有`, `${there}才无法继续工作。`],
  wait: (short, here, long, there) => [
    `${here}最长等待 ${roughDuration(short)}，而`,
    `${there}长达 ${roughDuration(long)}。`,
  ],
  order: (first, second, here, there) => [zh`${here}，${first} 先于 ${second} 得到服务，但`, `${there}顺序相反。`],
  sighting: (situation, there) => [`“${situation}”`, `只有${there}才出现。`],
  same: {
    violation: '两次运行各自违反了不同的性质。',
    loss: (count) => `两次运行都丢失了 ${count} 次已确认的写入。`,
    failure: (property) => `“${property}”在两次运行中都不成立。`,
    pending: (request) => `${request}在两次运行中都没有得到响应。`,
    fail: (request) => `${request}在两次运行中都失败了。`,
    unserved: (request) => `${request}在两次运行中都没有得到成功的响应。`,
    halt: '两个集群都无法继续工作。',
    otherRequests: '两次运行的请求不同，但都没有违反性质。',
    noRequests: '两次运行都没有违反性质。',
    onlyOutcomes: '客户端在两次运行中得到的结果相同。',
    outcomes: '客户端在两次运行中得到的结果相同，最长等待时间也相近。',
  },
});
