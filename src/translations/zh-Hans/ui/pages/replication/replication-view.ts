import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { replicationViewStrings } from '#ui/pages/replication/strings/en.ts';

export const table = translate<typeof replicationViewStrings>('replicationView', {
  text: '每个单元格都是刚刚在你的浏览器中模拟运行的结果。可以打开其中一个，也可以并排播放两个系统。',
  conclusions: [
    '主节点不等待从节点，就能保持可用，但故障切换可能丢失已确认的写入。',
    '主节点等待从节点，就能保住这些写入，但从节点不够时只能停下来，或者像半同步那样放弃等待。',
    '每个系统都会把误操作也复制过去，这时只能靠备份。',
  ],
  table: {
    title: '同样的故障，不同的系统',
    text: '粗体是运行结果，下方是原因。红色表示丢失数据，琥珀色表示服务中断或过期读。未确认的写入可能已生效，也可能没有。共有三个节点，一次往返耗时 20 ms，一次刷盘耗时 5 ms。如果系统不会自行替换主节点，就由运维人员在 2 s 后提升 n2。',
    cell: (result, system, experiment, reason) => zh`${result}：${reason}。打开 ${system} 的运行：${experiment}`,
  },
  failed: '部分系统加载失败。',
});
