import { translate } from '#model/translation.ts';
import type { transactionErrorStrings } from '#protocols/shared/transactions/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const ARGUMENTS: Record<string, string> = { key: '键', value: '值', amount: '数额', from: '转出方', to: '转入方' };

const argument = (name: string): string => ARGUMENTS[name] ?? name;

const usage = (op: string, names: readonly string[]): string => `用法：${[op, ...names.map(argument)].join(' ')}`;

export const table = translate<typeof transactionErrorStrings>('transactionCommandError', {
  noOperation: (known) => zh`缺少操作；事务由一个或多个操作组成，用“;”分隔，可用的操作有：${list(known)}`,
  notAnOperation: (word, known) => zh`“${word}”不是有效的操作，可用的操作有：${list(known)}`,
  lacks: (op, name, names) => zh`“${op}”缺少${argument(name)}；${usage(op, names)}`,
  tooMuch: (word, op, names) => zh`“${op}”后面多了“${word}”；${usage(op, names)}，下一个操作之前要加“;”`,
  notAnAmount: (word) => zh`“${word}”不是有效的数额，请写成整数`,
  tooLong: (most) => zh`一个事务最多只能有 ${most} 个操作`,
});
