import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { subjectPageStrings } from '#ui/pages/subjects/strings/en.ts';

export const table = translate<typeof subjectPageStrings>('subjectPage', {
  breadcrumb: '面包屑导航',
  start: '开始',
  openInLab: '打开工具',
  comparedWith: (product) => zh`与 ${product} 对比`,
  scenarios: { title: '场景', text: '打开一个场景，先观看，再动手修改。' },
  guarantees: { title: '保证', text: '能容忍哪些情况。' },
  withoutRule: (scenario) => `关闭对应的规则：${scenario}`,
  limits: { title: '局限', text: '防不住哪些情况。' },
  teaching: { lessons: '课程', challenges: '挑战', myths: '误区' },
  rules: { title: '规则', text: '关闭一条规则，看看会违反哪条性质。' },
  notModelled: { title: '未模拟的部分', text: '真实系统具备、但实验室没有模拟的部分。' },
  sources: { title: '资料来源', text: '实现所依据的资料。' },
  showAll: (count) => zh`显示全部 ${count} 项`,
  showFewer: '收起',
  picture: {
    running: (subject, scenario) => `实时 · ${subject} · ${scenario}`,
    cluster: (subject, servers, clients) => zh`${subject}：${servers} 个节点和 ${clients} 个客户端在互发消息。`,
    pause: '暂停动画',
    resume: '继续播放动画',
  },
  keyPlacement: {
    summary:
      '数据分布方案决定每个键存放在哪个节点上。这里采用真实系统的算法，对比哈希环、哈希槽和范围分片，并统计集群变化时有多少键需要迁移。',
    caption: '第 6 个节点加入哈希环，只有大圆点会迁移过去。',
    picture: '由 5 个节点组成的哈希环。第 6 个节点加入时，只有落在它区间内的键会迁移。',
    guarantees: {
      jump: '节点加入：一致性哈希只迁移由新节点接管的键。',
      rendezvous: '节点退出：只有它自己的键需要迁移。',
      racks: '机架故障：每个键的其他副本都在别的机架上。',
    },
    limits: {
      'article-modulo': '使用哈希取模时，添加一个节点，几乎所有键都要迁移。',
      'virtual-nodes': '虚拟节点太少，哈希环就不均衡。',
      directory: '哈希均衡的是键，而不是请求，所以热点键仍会让所在节点过载。',
    },
  },
  browse: '浏览专题',
  failed: '无法加载此专题。请检查网络连接。',
  again: '重试',
});
