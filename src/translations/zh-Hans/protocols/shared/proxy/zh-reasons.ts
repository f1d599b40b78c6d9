/** The reasons for a balancer's decisions, which its notes and its story share. */
import type { PickReason, RejectReason } from '#protocols/shared/proxy/node/notes.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const PICKS: { readonly [reason in PickReason]: string } = {
  'round-robin': '按轮询顺序，正好轮到该节点。',
  'static-round-robin': '按固定的轮询顺序，正好轮到该节点。',
  'least-connections': '按权重折算，该节点未完成的请求看起来最少。',
  'source-hash': '用户地址的哈希值对应该节点。',
  hash: '请求的键经过哈希后落在该节点上。',
  'consistent-hash': '在哈希环上的可用节点中，该节点离请求的键最近。',
  first: '按顺序查找，该节点是第一个有空闲连接的。',
  random: '该节点是随机选出的。',
  'two-choices': '在随机抽出的节点中，该节点的负载看起来最低。',
  'peak-ewma': '综合近期延迟和未完成的请求数，该节点在随机抽出的两个节点中更优。',
  sticky: '用户的会话绑定在该节点上。',
  queue: '该节点有空闲连接，而这个请求等得最久。',
  hedge: '该节点还没收到过这个请求。',
};

export const REJECTIONS: { readonly [reason in RejectReason]: string } = {
  'no-server': '没有可用的节点来处理该请求。',
  'queue-full': '该请求需要排队等待连接，但队列已满。',
  'queue-timeout': '直到排队超时，也没有连接空出来。',
  'too-many-requests': '负载均衡器上未完成的请求数已达上限。',
};

const FAILURES: { readonly [failure: string]: (server: string) => string } = {
  'connect-error': (server) => zh`${server} 拒绝了连接。`,
  'connect-timeout': (server) => zh`${server} 没有按时接受连接。`,
  reset: (server) => zh`还没收到响应，与 ${server} 的连接就断开了。`,
  timeout: (server) => zh`${server} 没有按时响应。`,
};

export const failureText = (server: string, failure: string | number): string =>
  FAILURES[failure]?.(server) ?? zh`${server} 返回了状态码 ${failure}。`;
