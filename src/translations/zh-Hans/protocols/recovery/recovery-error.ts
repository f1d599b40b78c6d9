import { translate } from '#model/translation.ts';
import type { recoveryErrorStrings } from '#protocols/recovery/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const TARGET = 'time=2s | xid=5 | lsn=5 | name=名称 | before-delete | immediate';

const USAGE = {
  basebackup: ' [full | incremental]',
  snapshot: '',
  'switch-wal': '',
  'restore-point': ' 名称',
  restore: ` [${TARGET} | latest | snapshot] [inclusive=on|off] [timeline=latest|current|2] [action=pause|promote] [backup=b1] [wal=keep]，最多指定一个恢复目标`,
  promote: ` [${TARGET}] [inclusive=on|off]`,
  remove: ' segment=3 [timeline=1] | backup=b1 | history=2',
};

const ARGUMENTS: { readonly [name: string]: string } = { key: '键', value: '值' };

export const table = translate<typeof recoveryErrorStrings>('recoveryError', {
  notAQuery: (word, known) => zh`${word === '' ? '缺少命令' : `“${word}”不是客户端命令`}，可用的命令有：${list(known)}`,
  queryUsage: (op, names) => `用法：${[op, ...names.map((name) => ARGUMENTS[name] ?? name)].join(' ')}`,
  notAnOperation: (word, known) => zh`“${word}”不是节点的命令，可用的命令有：${list(known)}`,
  operationUsage: (name, word) =>
    `${word === null ? `“${name}”缺少参数` : `这里不应出现“${word}”`}；用法：${name}${USAGE[name]}`,
  noDisks: '节点启动时没有数据，请在计划中写入最初的几行，例如 100ms request c1 put a 1',
});
