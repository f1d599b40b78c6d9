import type { Setting } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import { PRODUCT_OPTIONS, type Product } from '#protocols/primary-backup/node/settings.ts';
import type { primaryBackupErrorStrings } from '#protocols/primary-backup/strings/errors.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';

const optionsOf = (product: Product): string => list(PRODUCT_OPTIONS[product].map(({ key }) => key));

function expected(option: Setting): string {
  if (option.kind === 'number') return zh`${option.min} 到 ${option.max} 之间的整数`;
  return option.kind === 'choice' ? joinList(option.options, '或') : 'true 或 false';
}

export const table = translate<typeof primaryBackupErrorStrings>('primaryBackupError', {
  foreignOption: (key, preset, owners, product) =>
    zh`${key} 不是预设 ${preset} 的选项；请改用预设 ${joinList(owners, '或')}，或者使用以下选项：${optionsOf(product)}`,
  notADuration: (key, value, names) =>
    zh`“${value}”不是 ${names.name(key)} 的有效值，请写成 500ms、60s 或 5min 这样的时间`,
  notASize: (key, value, names) => zh`“${value}”不是 ${names.name(key)} 的有效大小，请写成 64kb 或 16MB 这样的形式`,
  notStandbyNames: (value) =>
    `“${value}”不是 synchronous_standby_names 的有效值，请写成 n2、FIRST 1 (n2, n3) 或 ANY 2 (*) 这样的形式，也可以留空`,
  unquotedStandby: (name) =>
    `与 PostgreSQL 一样，synchronous_standby_names 中带连字符的名称要加双引号，请写成 "${name}"`,
  notAStandby: (name, members) =>
    zh`synchronous_standby_names 中的“${name}”不是数据库节点；请给节点起相应的名称，或者改用 * 或以下节点：${list(members)}`,
  notAWriteConcern: (value) => `“${value}”不是 w 的有效值，请写 majority 或不小于 1 的节点数`,
  tooFewReplicas: (key, value, needed, available, names) =>
    zh`${names.entry(key, value)} 需要 ${needed} 个从节点，但只有 ${available} 个能参与；请添加节点或修改该值`,
  onlyMysqlContinues: (names) =>
    zh`${names.entry('rejoin', 'continue')} 需要预设 mysql-semisync，因为只有 MySQL 允许已分叉的节点继续复制`,
  monitorNeedsServers: (names) =>
    zh`${names.entry('failover', 'monitor')} 至少需要 3 个节点，因为最后一个节点是监控节点，不保存数据`,
  electionNeedsFencing: (names) =>
    zh`${names.entry('fencing', 'none')} 需要 ${names.entry('failover', 'operator')} 或 ${names.entry('failover', 'monitor')}，因为采用选举时，新的 epoch 总会终结旧的 epoch`,
  leaseNeedsMonitor: (names) =>
    zh`${names.entry('fencing', 'lease')} 需要 ${names.entry('failover', 'monitor')}，因为租约由监控节点授予`,
  noDisks: '此协议不支持设置初始磁盘内容，请用计划写入数据',
  badValue: (option, value) => zh`“${value}”不是 ${option.key} 的有效值，应为 ${expected(option)}`,
  notAnOption: (name, product) =>
    zh`没有“${name}”这个选项；即使真实产品中有，这里也未模拟；可用的选项有：${optionsOf(product)}`,
  unmodelledOption: (name, nearest, product) =>
    nearest !== null && typeof nearest === 'object'
      ? `不能在这里设置选项“${name}”，请改用命令，例如“${nearest.command}”`
      : zh`选项“${name}”未模拟${nearest === null ? '' : zh`，最接近的设置是 ${nearest}`}。可以在节点上修改的选项有：${optionsOf(product)}`,
  notACommandOption: (name, op, known) => zh`“${name}”不是“${op}”的选项，可用的选项有：${list(known)}`,
  waitUsage: 'WAIT 需要从节点个数和超时时间（单位为 ms，0 表示不超时），例如“WAIT 1 2000”',
  foreignCommand: (op, preset, owners) => zh`预设 ${preset} 没有“${op}”命令，支持该命令的有：${list(owners)}`,
  notAnOperatorCommand: (word, known) =>
    zh`“${word}”不是节点的命令；请把它发给客户端，或者改用以下命令：${list(known)}`,
  otherCommandName: (word, node, example) => `“${word}”在这里要换一种写法，例如“request ${node} ${example}”`,
  operatorUsage: (op, node, example) =>
    `“${op}”的参数有误；请把命令发给要执行它的节点，例如“request ${node} ${example}”`,
  notASource: (node, source, others) => zh`${node} 不能跟随“${source}”，请从其他数据库节点中选一个：${list(others)}`,
});
