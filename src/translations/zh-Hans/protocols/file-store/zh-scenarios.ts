import { scenarioTexts } from '#translations/texts.ts';

export const chineseScenarios = scenarioTexts({
  'upload-and-read': `上传并读取文件
    文件切成 5 个数据块，每块保存在 3 个机架上。文件内容从不经过元数据节点。`,
  'inserted-byte': `插入一个字节
    第二个版本多了一个字节。采用定长分块时每个数据块都是新的，采用内容定义分块时只有一块是新的。`,
  'md5-collision': `MD5 相同的两段文本
    系统误以为第二段文本与第一段重复。上传得到了确认，内容却从未保存。`,
  'garbage-collection': `垃圾回收误删上传所需的数据块
    c2 跳过了系统已有的数据块。但它还没提交文件，这些数据块就被当作垃圾删除了。`,
  'rack-failure': `机架故障
    3 个节点同时发生故障。每个数据块在其他机架上都有副本，系统会补齐损失的副本。`,
  'erasure-coding': `9 个片段先丢 3 个，再丢 1 个
    采用 6+3 纠删码时，销毁 3 个节点后仍能读出文件。再销毁第 4 个，文件就保不住了。`,
  'repair-traffic': `修复的代价
    一个节点被销毁。每重建它的一个片段，接手的节点都要读取另外 6 个片段。`,
  'silent-corruption': `损坏的副本扩散开来
    一块磁盘上有一个字节变了。没有校验和时，修复会复制损坏的内容，客户端也会读到它。`,
  'leader-crash': `元数据 Leader 在上传时崩溃
    Leader 制定好上传计划后崩溃。继任者的日志里有这份计划，于是由它提交文件。`,
});
