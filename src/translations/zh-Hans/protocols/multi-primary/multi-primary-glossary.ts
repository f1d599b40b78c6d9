import { translate } from '#model/translation.ts';
import type { multiPrimaryGlossary } from '#protocols/multi-primary/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof multiPrimaryGlossary>(
  'multiPrimaryGlossary',
  glossary({
    主节点: '接受写入的节点。在多主复制中，每个节点都是主节点。',
    '[副本], [存储]': '每个节点都为每个键保存自己的副本，并与收到的副本合并。',
    寄存器: '只保存一个值的键，每次写入都会取代原来的值。',
    计数器: '可以由多个节点同时修改的数。每个节点分别记录自己的增量和减量，计数器的值是它们的总和。',
    '[集合], OR-Set': '可以由多个节点同时修改的集合。节点执行移除操作时，只会抵消它当时已知的添加操作。',
    CRDT: '无冲突复制数据类型。它的副本无论按什么顺序合并、合并多少次，结果都相同。',
    并发: '如果两个节点更新时都还没收到对方的更新，这两次更新就是并发的。',
    '最后写入胜出, last-writer-wins': '一种冲突解决方式：保留时间戳最大的写入，丢弃其余的。',
    '版本向量, [版本]':
      '按节点分别记录一个副本已包含多少次更新。比较两个向量，就能判断是其中一个副本较新，还是两者并发。',
    '并存版本, siblings': '并发写入同一个寄存器产生的多个值。它们会一直保留，直到被后来的写入取代。',
    墓碑: '删除某个值时留下的标记，防止较旧的副本让这个值复活。',
    反熵: '节点在后台比较各自的副本，并拉取自己缺少的更新。',
  }),
);
