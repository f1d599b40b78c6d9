import { translate } from '#model/translation.ts';
import type { fileStoreStoryStrings } from '#protocols/file-store/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { bytes, operation, explainRefusal, REFUSALS } from './zh-phrases.ts';

function neededChunks(missing: number, total: number): string {
  if (missing !== total) return zh`的 ${missing} 个数据块（共 ${total} 个）`;
  return total === 1 ? '唯一的数据块' : zh`的全部 ${total} 个数据块`;
}

export const table = translate<typeof fileStoreStoryStrings>('fileStoreStory', {
  names: {
    split: '分块',
    plan: '上传计划',
    transfer: '传输',
    store: '保存',
    commitRequest: '请求提交',
    commit: '提交',
    delete: '删除',
    lookup: '查找',
    fetch: '拉取',
    reply: '响应',
    refused: '被拒绝',
    timeout: '超时',
    garbage: '垃圾回收',
    command: '命令',
    leader: '选出 Leader',
    dead: '节点失效',
    returned: '节点恢复',
    repair: '修复',
    repaired: '修复完成',
    checksum: '校验和',
    corruption: '数据损坏',
    destroyed: '节点宕机',
  },
  results: {
    uploaded(client, file, sent, total) {
      if (sent === 0) return zh`${client} 上传了 ${file}，系统不缺任何数据块，所以一个也没有发送。`;
      return zh`${client} 上传了 ${file}，${sent < total ? zh`${total} 个数据块中只需发送 ${sent} 个` : zh`发送了全部 ${total} 个数据块`}。`;
    },
    read: (client, file, size, decoded) =>
      zh`${client} 读出了 ${file}，共 ${bytes(size)}${decoded === 0 ? '' : zh`，其中 ${decoded} 个数据块是借助校验片段解码的`}。`,
    notFound: (client, file) => zh`${client} 发现文件 ${file} 不存在。`,
    deleted: (client, file) => zh`${client} 删除了 ${file}。`,
    destroyed: (node) => zh`${node} 被销毁`,
    mismatch: (nodes) => zh`${nodeList(nodes)} 上的副本校验失败`,
    unnoticed: (node) => zh`${node} 上有一个副本已损坏，但读取和巡检都还没有发现。`,
    scrubbed: (node, count) => zh`${node} 巡检了 ${count} 个副本，没有发现损坏。`,
    elected: (action, node) => zh`${action}之后，${node} 当选元数据 Leader。`,
    rebuilt: (cause, nodes, count) => zh`${cause}之后，${nodeList(nodes)} 重建了 ${count} 个副本。`,
    rebuiltFor: (nodes, count, owners) =>
      zh`${nodeList(nodes)} 重建了 ${count} 个副本，替换了${owners.map((one) => zh` ${one.server} 的 ${one.count} 个`).join('、')}。`,
    notRebuilt: (cause) => zh`${cause}之后，还没有重建任何副本。`,
    dropped: (action, count) => zh`${action}之后，系统删除了 ${count} 个多余的副本。`,
    collected: (count) => zh`垃圾回收清除了 ${count} 个数据块。`,
  },
  leader: '元数据 Leader',
  leads: (node) => zh`${node} 当选元数据 Leader。`,
  splits: (client, file, count) => zh`${client} 把 ${file} 切成 ${count} 个数据块，只把哈希值发给元数据服务。`,
  plans: (node, client, file, missing, total) =>
    missing === 0
      ? zh`${node} 发现系统中已有 ${file} 的全部数据块。`
      : zh`${node} 发现系统缺少 ${file} ${neededChunks(missing, total)}，并告诉 ${client} 该发往哪里。`,
  sends: (client, file, servers, commits) =>
    servers === 0
      ? zh`${client} 无需发送 ${file} 的任何数据${commits ? '，直接请求提交' : ''}。`
      : zh`${client} 把 ${file} 的数据直接发给 ${servers} 个数据节点${commits ? '，不等确认就请求提交' : ''}。`,
  store: (nodes, count) => zh`${nodeList(nodes)} ${nodes.length > 1 ? '共保存' : '保存'}了 ${count} 个副本。`,
  requestsCommit: (client, file) => zh`所有副本都已确认，于是 ${client} 请求提交 ${file}。`,
  commits: (node, file, count) => zh`${node} 在元数据日志中提交了 ${file}（共 ${count} 个数据块），文件从此可见。`,
  locates: (node, client, file, exists) =>
    zh`${node} 告诉 ${client}，${exists ? zh`${file} 的数据块在哪些节点上` : zh`文件 ${file} 不存在`}。`,
  fetches: (client, file, count) =>
    zh`${client} 直接从数据节点拉取 ${file} ${count === 1 ? '唯一的数据块' : zh`的 ${count} 个数据块`}。`,
  fetchesAgain: (client, file) => zh`${client} 向数据节点请求 ${file} 还缺少的片段。`,
  assembles: (client, file, size, decoded) =>
    zh`${client} 拼出了 ${file}，共 ${bytes(size)}${decoded === 0 ? '' : zh`，其中 ${decoded} 个数据块是借助校验片段解码的`}。`,
  ends(client, op, file, outcome, reason) {
    const request = operation(op, file);
    if (outcome === 'fail') return zh`${client} ${request} 失败，因为${reason}。`;
    if (outcome === 'unknown') return zh`${client} 放弃${request}，结果未知。`;
    return op === 'read' ? zh`${client} 发现文件 ${file} 不存在。` : zh`${client} 得知已成功${request}。`;
  },
  refusals: REFUSALS,
  refuses: (node, client, file, why) => zh`${node} 拒绝了 ${client} 对 ${file} 的请求。${explainRefusal(why)}`,
  noResponse: (client, from) => zh`${client} 没有收到${from === null ? '响应' : zh`${from} 的响应`}，于是重发请求。`,
  declaresDead: (node, servers) =>
    zh`${nodeList(servers)} 错过了太多次心跳，${node} 判定${servers.length === 1 ? '它' : '它们'}已失效。`,
  startRepair: (nodes, count, sources) =>
    zh`${nodeList(nodes)} 开始重建 ${count} 个副本，${count === 1 ? '需要' : '每个都需要'}读取同一数据块的${sources === 1 ? '另一个副本' : zh`另外 ${sources} 个片段`}。`,
  rebuilt: (nodes, count, written, read) =>
    zh`${nodeList(nodes)} 重建了 ${count} 个副本，读取 ${bytes(read)}，写入 ${bytes(written)}。`,
  restored: (node) => zh`从 ${node} 收到的报告来看，所有文件的每个片段又都保存在存活的节点上了。`,
  mismatch: (node, isScrub) =>
    zh`${node} 上有一个副本在${isScrub ? '巡检' : '读取'}时校验失败，${node} 不再对外提供该副本。`,
  corrupted: (node) => zh`${node} 磁盘上的数据损坏了，但 ${node} 没有察觉。`,
  destroyed: (node, count) => zh`${node} 被销毁，它的磁盘上原有 ${count} 个副本。`,
});
