/** Sentences that Chubby's notes and its story share. */
import type { EventKind, Refusal } from '#protocols/chubby/node/messages.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const REFUSALS: { readonly [why in Refusal]: (file: string, handle: boolean) => string } = {
  permission: (file, handle) =>
    handle ? zh`客户端打开 ${file} 时得到的句柄没有所需的权限。` : zh`${file} 的 ACL 不允许这个操作。`,
  'invalid-handle': (file) => zh`句柄指向的文件 ${file} 已被删除，客户端必须关闭这个句柄。`,
  'no-file': (file) => zh`文件 ${file} 不存在。`,
  locked: (file) => zh`${file} 已加锁，所以不能删除。`,
  held: (file) => zh`${file} 由另一个会话持有，而 TryAcquire 不会等待。`,
  'lock-delay': (file) => zh`${file} 在 lock-delay 结束前不可获取，而 TryAcquire 不会等待。`,
};

export const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => zh`${file} 有新的写入。事件本身不带文件内容。`,
  'child-added': (file) => zh`目录中新增了 ${file}。`,
  'child-removed': (file) => zh`${file} 已从目录中移除。`,
  'child-changed': (file) => zh`目录中的 ${file} 发生了变化。`,
  'handle-invalid': (file) => zh`${file} 的句柄已失效。`,
  'lock-acquired': (file) => zh`另一个会话获取了 ${file} 的锁。`,
  'conflicting-request': (file) => zh`另一个会话请求了 ${file} 的锁。持有者可以释放，也可以不释放。`,
  'master-failed-over': (file) => zh`Master 已更换，可能漏掉了 ${file} 的一些事件。`,
};
