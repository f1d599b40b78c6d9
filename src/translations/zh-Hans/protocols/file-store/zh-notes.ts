import { shortHash } from '#protocols/file-store/node/content.ts';
import type { FileStoreNotes, FileStoreRule, IgnoredBecause } from '#protocols/file-store/node/notes.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { bytes as bytesText, explainRefusal } from './zh-phrases.ts';

export const ignoredChinese: { readonly [because in IgnoredBecause]: string } = {
  'no-such-copy': '它没有符合条件的完好副本',
  'not-the-leader': '它不是元数据 Leader',
  'not-understood': '这类节点没有这条命令',
};

export const notesChinese = noteTexts<FileStoreNotes, FileStoreRule>({
  'splits-file': ({ file, size, chunks }, node) => zh`${node} 把 ${file} 切成 ${chunks} 个数据块
    文件共 ${bytesText(size)}。客户端先只发送数据块的哈希值，查询系统缺少哪些。`,
  'sends-chunks': ({ file, missing, total, bytes }, node) =>
    missing === 0
      ? zh`${node} 无需发送 ${file} 的数据
        系统中已有该文件的全部数据块。`
      : zh`${node} 发送 ${file} 的 ${missing} 个数据块（共 ${total} 个）
        连同冗余共 ${bytesText(bytes)}，直接发给数据节点。`,
  'requests-commit': ({ file }, node, off) => zh`${node} 请求提交 ${file}
    ${allOn(off, 'store-before-commit') ? '所有片段都已得到确认，文件可以对外可见了。' : '它不等待数据节点的确认。'}`,
  'fetches-chunks': ({ file, chunks }, node) => zh`${node} 拉取 ${file} 的 ${chunks} 个数据块
    它直接从数据节点读取各个片段。`,
  'assembles-file': ({ file, size, decoded }, node) => zh`${node} 已读出 ${file}
    共拼出 ${bytesText(size)}${decoded === 0 ? '' : zh`，其中 ${decoded} 个数据块是借助校验片段解码的`}。`,
  'transfer-times-out': ({ file }, node) => zh`${node} 等待数据节点超时
    节点可能已有变动，所以它再次向元数据服务查询 ${file}。`,
  'request-fails': ({ file, why }, node) => zh`${node} 对 ${file} 的请求失败
    ${explainRefusal(why)}`,

  'redirects-client': ({ client, leader }, node) => zh`${node} 重定向 ${client} 的请求
    ${leader === null ? '它还不知道哪个节点是可以提供服务的 Leader。' : zh`只有 Leader ${leader} 才处理请求。`}`,
  'request-repeated': ({ client, seq }, node) => zh`${node} 识别出重复的请求
    元数据中已有 ${client} 的操作 ${seq}，所以直接确认，不再重复执行。`,
  'refuses-request': ({ client, file, why }, node) => zh`${node} 拒绝 ${client} 对 ${file} 的请求
    ${explainRefusal(why)}`,
  'upload-planned': (
    { client, file, missing, total },
    node,
    off,
  ) => zh`${node} 需要 ${file} 的 ${missing} 个数据块（共 ${total} 个）
    它逐个查找了哈希值，并告诉 ${client} 尚未保存的数据块该发往哪里。${allOn(off, 'protect-uploads') ? '所有数据块都会预留到上传结束。' : ''}`,
  'file-committed': ({ file, chunks, existed }, node) => zh`${node} 提交 ${file}
    用一条日志条目记录文件的 ${chunks} 个数据块，并更新它们的引用计数${existed ? '，同时替换上一个版本' : ''}。`,
  'file-deleted': ({ file, existed }, node) =>
    existed
      ? zh`${node} 删除 ${file}
        相应数据块的引用计数随之减少。垃圾回收之前，数据块仍留在磁盘上。`
      : zh`${node} 没有找到要删除的文件 ${file}
        请求成功，但没有改动任何文件。`,
  'file-located': ({ client, file, existed }, node) => zh`${node} 查找 ${file}
    它告诉 ${client}，${existed ? '每个数据块的片段在哪些节点上' : '该文件不存在'}。`,
  'upload-expired': ({ client, file }, node) => zh`${node} 终止 ${client} 对 ${file} 的上传
    客户端太久没有消息，这次上传已无法提交。`,
  'chunks-collected': ({ hashes }, node, off) => zh`${node} 回收 ${hashes.length} 个垃圾数据块
    ${list(hashes.map(shortHash))} 的引用计数为 0${allOn(off, 'protect-uploads') ? '，也没有被任何上传预留' : ''}。
    数据节点会在下一次报告之后删除相应的副本。`,
  'nothing-to-collect': (_, node) => zh`${node} 没有发现垃圾
    每个数据块要么有文件在用，要么已为上传预留。`,
  'server-declared-dead': ({ server }, node) => zh`${node} 判定 ${server} 失效
    该节点错过了太多次心跳，它的副本不再算数。`,
  'server-returned': ({ server }, node) => zh`${node} 发现 ${server} 已恢复
    该节点又开始回复心跳，并在报告中列出自己还有哪些副本。`,
  'copies-placed': ({ count }, node) => zh`${node} 为 ${count} 个新副本选择节点
    新副本用来替换失效节点上的副本，或者让各机架更均衡。`,
  'surplus-dropped': ({ count }, node) => zh`${node} 移除 ${count} 个多余的副本
    另一个节点已报告自己有同一片段的副本。`,
  'orders-repair': ({ server, count }, node) => zh`${node} 通知 ${server} 重建 ${count} 个副本
    从报告来看，${server} 缺少本应由它保存的数据。`,
  'redundancy-restored': (_, node) => zh`${node} 发现冗余已恢复
    从报告来看，所有文件的每个片段又都保存在存活的节点上了。`,

  'stores-copies': ({ client, count, bytes }, node, off) =>
    count === 0
      ? zh`${node} 已经有这些副本
        它直接向 ${client} 确认，不再重复写入。`
      : zh`${node} 保存 ${count} 个副本
        它写入 ${bytesText(bytes)}的数据及其校验和，${allOn(off, 'sync-before-ack') ? '刷盘后再' : '不刷盘就'}向 ${client} 确认。`,
  'checksum-mismatch': ({ hash, part, isScrub }, node) => zh`${node} 发现数据块 ${shortHash(hash)} 的副本已损坏
    片段 ${part + 1} 在${isScrub ? '巡检' : '读取'}时校验失败。节点不再对外提供该副本，也不再上报。`,
  'scrub-finished': ({ count, corrupt }, node, off) => zh`${node} 巡检 ${count} 个副本
    ${allOn(off, 'verify-checksums') ? zh`发现 ${corrupt} 个损坏的副本。` : '没有校验和，无法判断副本是否损坏。'}`,
  'repair-started': ({ count, sources }, node) => zh`${node} 开始重建 ${count} 个副本
    ${sources === 1 ? '重建每个数据块时，都需要读取它的另一个副本。' : zh`重建每个数据块时，都需要读取它的另外 ${sources} 个片段。`}`,
  'copies-rebuilt': ({ count, bytes, bytesRead }, node) => zh`${node} 已重建 ${count} 个副本
    为了写入 ${bytesText(bytes)}，它从其他节点读取了 ${bytesText(bytesRead)}。`,
  'copies-deleted': ({ count }, node) => zh`${node} 删除 ${count} 个副本
    元数据中已没有这些数据的记录。`,
  'copy-corrupted': ({ hash, part }, node) => zh`${node} 上数据块 ${shortHash(hash)} 的副本损坏
    磁盘上的片段 ${part + 1} 有一个字节变了，节点没有察觉。`,
  'disk-destroyed': ({ count }, node) => zh`${node} 被销毁
    它的磁盘上原有 ${count} 个副本。重启它，就相当于换上一个磁盘为空的新节点。`,
  'loses-power': ({ rack }, node) => zh`${node} 随机架 ${rack} 一起宕机
    磁盘完好，但重启之前，上面的数据都无法读取。`,
  'command-ignored': ({ command, because }, node) => zh`${node} 忽略一条命令
    无法执行“${command.replaceAll('\n', ' ')}”，因为${ignoredChinese[because]}。`,
});
