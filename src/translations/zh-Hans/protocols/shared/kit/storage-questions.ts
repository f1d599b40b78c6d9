import { translate } from '#model/translation.ts';
import type { questionStrings } from '#protocols/shared/kit/strings/en-questions.ts';

export const table = translate<typeof questionStrings>('storage-questions', {
  spread: '请求会发往哪些节点？',
  speed: '请求会受到什么影响？',
  failures: '有多少请求会失败？',
  served: '有多少请求会成功？',
  interrupted: '它正在处理的请求会怎样？',
  succeeds: '请求能成功吗？',
  chunksSent: '只新增一个字节，要发送多少？',
  chunksLost: '它的数据块会怎样？',
  noticed: '系统能发现吗？',
  writable: '客户端是否还能写入？',
  restorable: '数据库还能恢复吗？',
  recovered: '它会有哪些行？',
});
