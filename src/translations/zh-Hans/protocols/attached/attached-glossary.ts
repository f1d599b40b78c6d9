import { translate } from '#model/translation.ts';
import type { attachedGlossary } from '#protocols/attached/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof attachedGlossary>(
  'attachedGlossary',
  glossary({
    '[进程], [程序]': '每个节点都是所接入程序的一个进程。它从标准输入读取消息，向标准输出写消息，每条消息是一行 JSON。',
    '收到的消息, 发出的消息': '该程序从实验室收到的消息数，以及它发出的消息数。init 和 topology 不计在内。',
    '[启动次数]': '该节点的进程启动过多少次，包括重启。',
    标准错误: '程序写日志的地方。标准输出只能用来发送消息。',
    上报的状态: '实验室看不到程序的内存。程序可以向标准错误写一行“# state {…}”来上报自己的状态。',
    '[服务]': 'Maelstrom 提供给程序的存储：lin-kv、seq-kv、lww-kv 或 lin-tso。在这里，它是实验室中的一个节点。',
    '重复消息, [原消息]':
      '如果消息体与同一链路上先前的某条消息相同（不比较 msg_id），就算重复消息。即使原消息被扣留，数据也能靠它送达。',
    msg_id: '发送方给消息分配的编号，供响应引用。',
    in_reply_to: '这条消息所回复的那条消息的 msg_id。',
  }),
);
