import { translate } from '#model/translation.ts';
import type { lockErrorStrings } from '#protocols/shared/locks/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const ALLOWED = '只能使用字母、数字、- 和 _，最多 24 个字符';

export const table = translate<typeof lockErrorStrings>('lockError', {
  notACommand: (word, known) => zh`${word === '' ? '缺少命令' : `“${word}”不是命令`}，可用的命令有：${list(known)}`,
  usage: (op, usage) => zh`“${op}”的参数不对，请写成 ${usage}`,
  notAClient: (word, usage) => zh`“${word}”不是客户端，请写成 ${usage}`,
  notASession: (word) => zh`“${word}”不是会话编号，请写成 use-session 1`,
  notATimeout: (word) => zh`“${word}”不是 1–999999 ms 范围内的超时时间，请写成 new-session 2000ms`,
  notAVersion: (word) => zh`“${word}”不是 znode 版本号，请写成 evict x 0`,
  notALock: (word) => zh`“${word}”不是有效的锁名，${ALLOWED}`,
  notContents: (word) => zh`“${word}”不是有效的文件内容，${ALLOWED}`,
  notAValue: (word) => zh`“${word}”不能用作键的值，${ALLOWED}`,
  reserved: (word) => zh`“${word}”是保留字，请换一个锁名`,
  forServers: (op) => zh`“${op}”不是客户端命令，请发给节点：request n1 ${op === 'promote' ? op : `${op} c1`}`,
  noDisks: '锁服务不能用预设的磁盘内容启动，请从空磁盘启动，再让客户端获取锁',
});
