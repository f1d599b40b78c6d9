import { translate } from '#model/translation.ts';
import type { balancerSubjectStrings } from '#protocols/balancer/strings/subject.ts';

export const table = translate<typeof balancerSubjectStrings>('balancerSubject', {
  title: '负载均衡',
  question: '请求该发给哪个节点？节点都忙时怎么办？',
  aliases: [
    '负载均衡器',
    '反向代理',
    '轮询',
    '最少连接',
    '过载',
    '长尾延迟',
    '排队',
    '亚稳态故障',
    'load balancer',
    'nginx',
    'HAProxy',
    'reverse proxy',
    'round robin',
    'least connections',
    'overload',
    'tail latency',
    'queueing',
    'metastable failure',
  ],
  notModelled: [
    '请求能成功、健康检查却失败的情况，例如 Patroni 的从节点。',
    '长连接，例如 gRPC 流、WebSocket 和数据库会话。在 TCP 模式下，每个连接只承载一个请求。',
    'Envoy 的恐慌阈值（panic threshold），即健康节点太少时，连不健康的节点也一起使用。',
    '面向客户端一侧的限制，例如 frontend 的 maxconn 和 nginx 的 worker_connections。',
    '空闲连接的存活时间，以及多个 worker 进程各自计数的情况。',
    '路由规则、限流、缓存和域名解析。',
  ],
});
