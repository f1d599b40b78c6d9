import { formatNumber } from '#base/english.ts';
import type { ShownChunk } from '#model/panels/chunks-panel.ts';
import { translate } from '#model/translation.ts';
import type { fileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { bytes } from './zh-phrases.ts';

const STATES: { readonly [state in ShownChunk['state']]: string } = {
  stored: '已保存',
  shared: '已随另一个文件保存',
  pending: '尚未保存',
  corrupt: '已损坏',
  missing: '缺失',
  garbage: '无人使用，已成为垃圾',
};

export const table = translate<typeof fileStoreViewStrings>('fileStoreView', {
  none: '无',
  bytes,
  chunkServer: '存储',
  repairing: '修复',
  metadata: '元数据',
  rack: (number) => zh`机架 ${number}`,
  fields: {
    rack: '机架',
    copies: '副本',
    bytes: '大小',
    corrupt: '校验失败',
    repairs: '正在重建',
    files: '文件',
    chunks: '索引中的数据块',
    uploads: '未完成的上传',
    dead: '失效的数据节点',
    operation: '当前操作',
    phase: '正在等待',
    leader: '元数据节点',
  },
  phases: { ask: '元数据服务', transfer: '数据节点', commit: '提交' },
  copy: (hash, part) => (part === null ? hash : zh`${hash} 片段 ${part}`),
  labels: {
    BeginUpload: (file) => zh`上传 ${file}？`,
    UploadPlan: (missing) => (missing === 0 ? '无需发送' : zh`发送 ${missing} 块`),
    CommitUpload: (file) => zh`提交 ${file}`,
    Lookup: (file) => zh`${file} 在哪？`,
    Locations: (found) => (found ? '位置' : '文件不存在'),
    Delete: (file) => zh`删除 ${file}`,
    Done: '完成',
    Refused: '拒绝',
    NotLeader: (leader) => (leader === null ? '没有 Leader' : zh`去找 ${leader}`),
    CopiesWritten: '已保存',
    ReadCopies: (count) => zh`读 ${count} 份`,
    data: (size) => `${formatNumber(size)} 字节`,
    noCopy: '没有完好副本',
    Heartbeat: '心跳',
    ChunkReport: (count) => zh`我有 ${count} 份`,
    Repair: (count) => zh`重建 ${count} 份`,
    DeleteCopies: (count) => zh`删除 ${count} 份`,
    RackFailure: '机架故障',
  },
  operations: {
    request: {
      upload: (file) => zh`上传 ${file}`,
      read: (file) => zh`读取 ${file}`,
      delete: (file) => zh`删除 ${file}`,
    },
    result: {
      upload: (file) => zh`已上传 ${file}`,
      read: (file) => zh`已读取 ${file}`,
      delete: (file) => zh`已删除 ${file}`,
    },
  },
  noFiles: '没有文件',

  title: '文件与数据块',
  chunk: (hash, size, state) =>
    zh`数据块 ${hash}，${bytes(size)}：${state === 'missing' ? '运行中的节点上剩余的数据不够' : STATES[state]}`,
  storedCopy: (hash, part, dataParts, state) =>
    zh`数据块 ${hash} 的${dataParts === 1 ? '一个副本' : zh`片段 ${part}（${part > dataParts ? '校验' : '数据'}）`}：${STATES[state]}`,
  detail: (size, sent, read) =>
    [bytes(size), ...(sent === null ? [] : [zh`已发送 ${formatNumber(sent)}`]), ...(read === null ? [] : [read])].join(
      ' · ',
    ),
  reads: { ok: '读出无误', wrong: '读出有误', failed: '读取失败' },
  statuses: {
    uploading: '上传中',
    survives: (failures) => zh`还能容忍 ${failures} 个故障`,
    exposedToRack: (failures) => zh`能扛 ${failures} 个节点故障，扛不住机架故障`,
    lastChance: '已无冗余',
    unreadable: '无法读取',
    lost: '已丢失',
  },
  remarks: { down: '宕机', paused: '暂停', dead: '失效' },
  figures: { files: '文件字节数', disks: '磁盘占用', uploads: '上传流量', repair: '修复流量' },
  number: formatNumber,
  conclusion: {
    none: '没有可以读取的文件。',
    readable: (files, margin) =>
      zh`文件 ${list(files)} 可以读取，${margin === 0 ? '但再出一次故障就可能读不了' : `即使再有 ${margin} 个数据节点故障也不受影响`}。`,
    cutOff: (files) => zh`数据完好，但网络分区使所有客户端都无法读取 ${list(files)}。`,
  },
  summary: {
    wrongRead: (file) => zh`最近一次读取 ${file} 时，读到的内容与上传的不同。`,
    lost: (files) => zh`靠磁盘上剩余的数据，已无法恢复 ${list(files)}。`,
    unreadable: (files) => zh`要等部分节点恢复后，才能读取 ${list(files)}。`,
    noMetadata: '多数元数据节点没有运行，客户端找不到自己的文件。',
    uploading: (client, file, missing, total) =>
      missing === null
        ? zh`${client} 询问系统需要 ${file} 的哪些数据块。`
        : zh`${client} 正在上传 ${file}。文件共有 ${total} 个数据块，系统原先缺少其中的 ${missing} 个。`,
    corrupt: (servers) => zh`${list(servers)} 上有损坏的数据。`,
    degraded: (count) => zh`有 ${count} 个数据块冗余不足。`,
    garbage: '磁盘上有些数据不属于任何文件，要等垃圾回收时才会清除。',
    healthy: (data, parts) =>
      data === 1
        ? zh`每个数据块有 ${parts} 个副本，只要还剩任意一个就能读取。`
        : zh`每个数据块有 ${parts} 个片段，只要还剩任意 ${data} 个就能读取。`,
    empty: '系统中还没有文件。上传一个，看看它的数据块会存到哪里。',
  },
  actions: {
    uploads: {
      v1: 'v1：2,000 个随机字节',
      v2: 'v2：在 v1 中插入一个字节',
      other: 'other：另外 2,000 个字节',
      a: 'a：一段短文本',
      b: 'b：MD5 相同的另一段文本',
    },
    read: (file) => zh`读取 ${file}`,
    delete: (file) => zh`删除 ${file}`,
    crash: (server) => zh`让 ${server} 崩溃`,
    destroy: (server) => zh`销毁 ${server} 及其磁盘`,
    restart: (server) => zh`重启 ${server}`,
    scrub: '立即检查校验和',
    corrupt: (hash) => zh`损坏该节点上的数据块 ${hash}`,
    failRack: '让机架断电',
    destroyRack: '销毁机架及其磁盘',
    restartRack: '重启机架上的节点',
  },

  panels: {
    index: { title: '数据块索引', empty: '没有保存任何数据块。' },
    uploads: { title: '上传', empty: '还没有上传过文件。' },
  },
  columns: {
    chunk: '数据块',
    size: '字节数',
    references: '引用数',
    servers: '节点',
    file: '文件',
    chunks: '数据块',
    newChunks: '新数据块',
    sent: '发送字节数',
    outcome: '结果',
  },
  outcomes: { pending: '进行中', ok: '已确认', fail: '失败', unknown: '未知' },
});
