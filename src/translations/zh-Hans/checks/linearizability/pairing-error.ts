import type { pairingErrorStrings } from '#checks/linearizability/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof pairingErrorStrings>('pairingError', {
  alreadyOpen: (index, process, since) =>
    zh`事件 ${index}：进程 ${process} 调用了新操作，但它在事件 ${since} 调用的操作还没有结束`,
  neverAsked: (index, process) => zh`事件 ${index}：进程 ${process} 没有发起过调用，却有返回结果`,
  otherQuestion: (index, process, answered, asked) =>
    zh`事件 ${index}：进程 ${process} 调用的是“${asked}”，得到的却是“${answered}”的结果`,
  otherKey: (index, process, answered, asked) =>
    zh`事件 ${index}：进程 ${process} 操作的是键 ${asked}，得到的却是键 ${answered} 的结果`,
  afterUnknown: (index, process, since) =>
    zh`事件 ${index}：进程 ${process} 在事件 ${since} 结果未知的情况下又调用了新操作；结果未知时，客户端必须换用新的进程号`,
});
