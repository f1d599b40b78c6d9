import type { transactionErrorStrings } from '#checks/transactions/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const EXAMPLES = { 'list-append': '[[:r x nil] [:append x 1]]', 'rw-register': '[[:r x nil] [:w x 1]]' };

export const table = translate<typeof transactionErrorStrings>('transactionError', {
  noTransaction: (event, workload) =>
    zh`事件 ${event}：值不是事务；${workload} 的事务是形如 ${EXAMPLES[workload]} 的列表`,
  noPart: (event, part, workload) =>
    zh`事件 ${event}：${part} 不是 ${workload} 的操作；事务是形如 ${EXAMPLES[workload]} 的列表`,
  noList: (event, key, value) => zh`事件 ${event}：读取 ${key} 返回了 ${value}，但 list-append 读到的应该是列表`,
  otherStep: (event, answered, call, asked) =>
    zh`事件 ${event}：结果中${answered === null ? '缺少一个步骤' : `有步骤 ${answered}`}，而调用（事件 ${call}）在同一位置${asked === null ? '没有步骤' : `是 ${asked}`}；结果中的步骤、键和写入的值必须与调用一致`,
  twice: (event, value, key, before) =>
    zh`事件 ${event} 和事件 ${before} 都向 ${key} 写入了 ${value}；检查器靠值把读和写对应起来，所以同一个键的每个值只能写入一次`,
  writesInitial: (event, value, key) =>
    zh`事件 ${event} 向 ${key} 写入了初始值 ${value}，因此无法把读和写对应起来，请改用模型 transactional-store`,
});
