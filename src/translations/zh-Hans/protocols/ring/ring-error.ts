import { translate } from '#model/translation.ts';
import type { ringErrorStrings } from '#protocols/ring/strings/errors.ts';
import { notServers } from '#translations/zh-Hans/protocols/shared/kit/zh-disk-errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof ringErrorStrings>('ringError', {
  noCommand: (known) => zh`缺少命令，可用的命令有：${list(known)}`,
  notACommand: (word, known) => zh`“${word}”不是命令，可用的命令有：${list(known)}`,
  usage: {
    get: '需要一个键，例如 get x',
    put: '应写成 put x 1；要忽略客户端读到过的版本，则写成 put x 1 blind',
    delete: '应写成 delete x；要忽略客户端读到过的版本，则写成 delete x blind',
    join: '需要一个节点，例如 join n3',
    leave: '需要一个节点，例如 leave n3',
    remove: '需要一个节点，例如 remove n3',
  },
  notAServer: (setting, word, servers, names) =>
    zh`设置${names.quoted(setting)}中的“${word}”不是节点，现有的节点是 ${list(servers)}，请修改该设置或添加这个节点`,
  racksUsage: (word) => zh`“${word}”没有指明节点所在的机架，请写成 n1:a n2:a n3:b`,
  positionsUsage: (word, names) =>
    zh`设置${names.quoted('positions')}中的“${word}”不是“节点:角度”的形式，请写成 n1:0 n2:120 n3:240`,
  notAnAngle: (word, names) =>
    zh`设置${names.quoted('positions')}中的“${word}”需要一个以度为单位的角度，不小于 0 且小于 360，最多三位小数`,
  positionTaken: (word, by, names) =>
    zh`设置${names.quoted('positions')}中，“${word}”的位置上已有 ${by} 的 token，请给每个 token 指定不同的角度`,
  tooManyPositions: (node, most, names) =>
    zh`设置${names.quoted('positions')}给 ${node} 指定的 token 超过了 ${most} 个，请删掉一些`,
  tooManySiblings: (key, most, names) =>
    zh`计划会让键“${key}”的并存版本超过 ${most} 个。写入只会取代客户端读到过的版本，请先读再写、使用更多的键，或设置 ${names.entry('conflicts', 'last-writer-wins')}`,
  notADisk: (value) => zh`${value} 不是有效的磁盘内容，请写成 { store: { x: '5' } }`,
  notServers,
  noDiskField: (field) => zh`磁盘没有“${field}”字段，可用的字段有 store、members 和 replicasOnly`,
  notASwitch: (field, value) => zh`磁盘字段“${field}”的值是 ${value}，请写成 true 或 false`,
  notAStore: (value) => zh`${value} 不是有效的 store，请写成 { x: '5', y: '7' }`,
});
