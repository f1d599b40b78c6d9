import { translate } from '#model/translation.ts';
import type { loadFormStrings } from '#protocols/shared/load/strings/en-form.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof loadFormStrings>('loadForm', {
  groups: {
    load: '负载',
    servers: '节点',
    clients: '客户端',
    requests: '用户与键',
    balancer: '负载均衡器',
    failures: '健康检查与重试',
  },
  slow: (node, factor) => zh`${node} 变慢 ${factor}×`,
  normalSpeed: (node) => zh`${node} 恢复正常速度`,
  crash: (node) => zh`${node} 崩溃`,
  restart: (node) => zh`重启 ${node}`,
  pause: (node) => zh`暂停 ${node}`,
  resume: (node) => zh`${node} 继续运行`,
  fail: (node) => zh`${node} 快速失败`,
  recover: (node) => zh`${node} 不再报错`,
  drain: (node) => zh`排空 ${node}`,
  enable: (node) => zh`启用 ${node}`,
});
