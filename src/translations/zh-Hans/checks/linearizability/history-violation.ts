import type { violationStrings } from '#checks/linearizability/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof violationStrings>('historyViolation', {
  notACollection: '结果不是一组元素',
  duplicate: (item) => zh`${item} 在结果中出现了不止一次`,
  neverAdded: (item) => zh`结果中有 ${item}，但此前没有添加过它`,
  missing: (item) => zh`${item} 在读取开始前就已添加，结果中却没有它`,
  putError: (error) => zh`put 返回了 ${error}，但 MIT 6.5840 的模型只接受 OK、ErrVersion 和 ErrMaybe`,
  vanished: (item, event) => zh`事件 ${event} 的读操作已经读到过 ${item}，这次的结果中却没有它`,
  incomparable: (event) => zh`这次读取和事件 ${event} 的读取各自包含对方没有的元素`,
  setOrder: '无论 add 按什么顺序执行，都无法同时解释这次和其他各次读取的结果',
  notConverged: (event) => zh`结果与事件 ${event} 的最终读取不同`,
  neverEnqueued: (item) => zh`${item} 出队的次数多于入队的次数`,
  notEmpty: (item) => zh`队列当时不可能为空：${item} 已经入队，且没有出队`,
  overtaken: (item, head) => zh`${item} 出队时，${head} 还排在它前面`,
  notAnInteger: '结果不是整数',
  outOfBounds: (low, high) => (low === high ? zh`计数器的值应为 ${low}` : zh`计数器的值应在 ${low} 到 ${high} 之间`),
  notASum: '在已确认的 add 之和上，无论再加哪些结果未知的 add，都得不到这个值',
  notBalances: '结果不是从账户到整数的映射',
  wrongTotal: (found, total) => zh`余额之和是 ${found}，而不是 ${total}`,
  negativeBalance: (account, balance) => zh`账户 ${account} 的余额为负数 ${balance}`,
});
