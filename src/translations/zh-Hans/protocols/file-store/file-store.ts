import { translate } from '#model/translation.ts';
import type { fileStoreStrings } from '#protocols/file-store/strings/en.ts';
import { titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { ignoredChinese, notesChinese } from './zh-notes.ts';
import { conditionsChinese, failuresChinese, propertiesChinese, rulesChinese } from './zh-properties.ts';
import { chineseScenarios } from './zh-scenarios.ts';

const settings = titledTexts({
  redundancy: `冗余方式
    三副本能容忍 2 个故障，占用 3 倍空间。4+2 和 6+3 纠删码分别能容忍 2 个和 3 个故障，却只多占一半空间。`,
  chunker: `分块方式
    内容定义分块的边界随数据移动，所以插入数据只会改变少数数据块。定长分块时，插入位置之后的所有数据块都会改变。`,
  chunkSize: `数据块大小
    定长分块时是每块的大小。内容定义分块时是目标大小，必须是 2 的幂。`,
  hash: `数据块哈希
    哈希值相同的数据块只保存一份。目前已经找到了内容不同而 MD5 相同的文本。`,
  racks: `机架数
    同一机架上的节点可能同时发生故障。`,
  serversPerRack: `每个机架的数据节点数
    数据块的每个片段都要各占一个节点，修复时还需要一个备用节点。`,
  metadataServers: `元数据节点数
    这些节点组成一个 Raft 组，需要多数派才能工作。`,
  chunkHeartbeat: `数据节点心跳间隔
    元数据 Leader 每隔多久询问一次各数据节点有哪些副本。`,
  missedHeartbeats: `失效判定阈值
    数据节点连续错过多少次心跳后，就在别处重建它的副本。`,
  scrubInterval: `巡检间隔
    数据节点每隔多久检查一遍自己所有副本的校验和。`,
  collectInterval: `垃圾回收间隔
    元数据 Leader 每隔多久清除一次无人使用的数据块。`,
  uploadTimeout: `上传超时
    从最后一次收到客户端的消息算起，为这次上传预留的数据块还会保留多久。`,
});

const { retryAfter, giveUpAfter } = clientChinese.settings;

export const table = translate<typeof fileStoreStrings>('fileStore', {
  name: '文件存储',
  system: '文件存储',
  promise: '文件切分成数据块，去重后分散保存到各个机架，发生故障后仍能一字节不差地读出。',
  survives: [
    '损失任意 3 个数据节点（6+3 纠删码），或任意 2 个（三副本）',
    '整个机架发生故障：已存储的文件仍可读取',
    '静默损坏：校验和与巡检能发现它',
    '元数据 Leader 在上传过程中发生故障',
  ],
  fails: [
    '修复完成之前，一个数据块丢失的片段数超过了校验片段数',
    '两个不同的数据块哈希值相同：对 MD5 来说，这可以人为构造',
    '运行中的数据节点少于一个数据块的片段数，例如默认设置下有一个机架发生故障：新数据块的上传会被拒绝',
    '客户端连不上元数据 Leader，或者连不上为其上传选定的某个存活数据节点：请求会超时',
  ],
  rules: rulesChinese,
  properties: propertiesChinese,
  failures: failuresChinese,
  conditions: conditionsChinese,
  notes: notesChinese,
  scenarios: chineseScenarios,
  settings: { ...settings, retryAfter, giveUpAfter },
  values: {
    'rs-6-3': '6+3 纠删码',
    'rs-4-2': '4+2 纠删码',
    copies: '三副本',
    cdc: '内容定义分块',
    fixed: '定长分块',
    sha256: 'SHA-256',
    md5: 'MD5',
    bytes: '字节',
    heartbeats: '次心跳',
  },
  timers: { poll: '数据节点心跳', collect: '垃圾回收', scrub: '巡检' },
  ignored: ignoredChinese,
  measurements: {
    storage: '存储',
    repair: '修复',
    stored: (fileBytes, diskBytes, sentBytes) =>
      zh`文件共 ${fileBytes} 字节，占用磁盘 ${diskBytes} 字节；客户端发送了 ${sentBytes} 字节`,
    repaired: (sentBytes, rebuiltBytes) => zh`为了重建 ${rebuiltBytes} 字节，数据节点之间传输了 ${sentBytes} 字节`,
  },
});
