import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { lockServicesViewStrings } from '#ui/pages/lock-services/strings/en.ts';

export const table = translate<typeof lockServicesViewStrings>('lockServicesView', {
  text: '每个单元格都是刚刚在你的浏览器中模拟运行的结果。你可以打开任意一个，也可以并排播放两种服务。',
  conclusions: [
    '持有者遇到网络分区时，可以靠自己的时钟及时停下，不过并非每种客户端都这么做。暂停的持有者则做不到。',
    '任何锁服务都无法拒绝迟到的写入，只有受保护的资源才能拒绝。',
  ],
  table: {
    title: '相同故障下的各种服务',
    text: '粗体是运行结果，往返时间为 20 ms。下方是根据该服务的文档或源码得出的预期结果。时间都是模拟的，比实际部署中的短。',
    cell: (found, service, experiment, expected) =>
      zh`${found}。预期：${expected}。打开 ${service} 的运行：${experiment}`,
  },
  failed: '部分服务加载失败。',
  debate: {
    title: 'Redlock 论战',
    text: 'Martin Kleppmann 认为 Redlock 不安全，Redlock 的作者 Salvatore Sanfilippo 做了回应。这里概述了双方的观点。打开任意一次运行，可以跟着其中的任务尝试不同的情况。',
    kleppmann: 'Kleppmann 2016',
    sanfilippo: 'Sanfilippo 2016',
    shows: '运行结果表明',
    run: (service, scenario) => `${service}：${scenario}`,
  },
});
