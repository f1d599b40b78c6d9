import type { Finding } from '#app/tool-pages/lock-services/measure.ts';
import type { lockServiceStrings } from '#app/tool-pages/lock-services/strings/en.ts';
import { translate } from '#model/translation.ts';
import { debate } from './zh-debate.ts';

/** Takes one text per service, in the order of the table's columns. */
function expected(...texts: readonly [string, string, string, string, string, string, string]) {
  const [zookeeper, etcd, consul, chubby, redis, redlock, row] = texts;
  return {
    'zookeeper-lock': zookeeper,
    'etcd-lock': etcd,
    'consul-lock': consul,
    chubby,
    'redis-lock': redis,
    redlock,
    'row-lock': row,
  };
}

const LET_IN = {
  text: '从持有者最后一次续期，到下一个客户端拿到锁所用的时间。',
  expected: expected(
    '会话超时 + 最多一个 tick：1000–1200 ms',
    'TTL：1000 ms',
    '2 × TTL + lock-delay：4500 ms',
    '租期 + lock-delay：2200 ms',
    'TTL：1000 ms，外加一次重试',
    'TTL：1000 ms，外加一次重试',
    '租期：1000 ms，外加一次轮询',
  ),
};

const RACE = '不保证：客户端相互争抢';
const GIVES_UP = '持有者放弃锁；在 Consul 1.7.3 中，键要到会话过期才释放';
const STALE = '过期写入';
const BY_TOKEN = '被 token 校验拒绝';
const BY_OWNER = '被所有者校验拒绝';
const IN_BOTH_MAJORITIES = '在 Redlock 中，两个多数派都包含该节点。';

function finding(found: Finding): string {
  switch (found.question) {
    case 'let-in':
      return found.after === null ? '始终拿不到' : `${found.after} ms${found.early ? '，双方都自认为持有锁' : ''}`;
    case 'stops':
      return found.after === null ? '始终不停止' : `${found.after} ms`;
    case 'late-write':
      return { accepted: '更新丢失', refused: '已拒绝', 'not-sent': '没有写入' }[found.write];
    case 'holders':
      return {
        two: '双方都自认为持有锁',
        kept: '锁仍在',
        passed: `持有 ${found.lasted} ms 后易主`,
        none: `持有 ${found.lasted} ms 后无人持有`,
      }[found.holders];
    case 'order':
      return found.order.join(' ');
    case 'wakes':
      return found.woken === 0 ? '无' : String(found.woken);
    case 'round-trips':
      return String(found.trips);
    case 'tokens':
      return found.tokens.join('，然后是 ') || '无';
  }
}

export const table = translate<typeof lockServiceStrings>('lockService', {
  experiments: {
    'holder-crashes': { title: '持有者崩溃', ...LET_IN },
    'holder-cut-off': { title: '持有者遇到网络分区', ...LET_IN },
    'stops-itself': {
      title: '持有者察觉到网络分区',
      text: '从网络分区前的最后一次续期，到持有者停止使用锁所用的时间。',
      expected: expected(
        '从最后一次响应算起，超时时间的 ⅔：最多 667 ms',
        '从最后一次响应算起，满一个 TTL 后的下次检查：1000–1500 ms',
        '始终不停止：客户端不理会续期失败',
        '本地租约结束时',
        '有效期结束时',
        '有效期结束时',
        '租约结束时',
      ),
    },
    'paused-unprotected': {
      title: '持有者暂停，资源没有防护',
      text: '下一个客户端写入之后，持有者才恢复运行。Consul 和 Chubby 需要暂停更久。',
      expected: expected(STALE, STALE, STALE, STALE, STALE, STALE, STALE),
    },
    paused: {
      title: '持有者暂停，由资源校验写入',
      text: '资源校验 fencing token；如果锁服务没有 token，就校验所有者。',
      expected: expected(BY_TOKEN, BY_TOKEN, BY_TOKEN, BY_TOKEN, BY_OWNER, BY_OWNER, BY_TOKEN),
    },
    'server-dies': {
      title: '锁服务的 Leader 崩溃',
      text: 'Redis：提升一个落后的从节点。Redlock：5 个主节点中的 1 个崩溃。',
      expected: expected(
        '锁仍在，超时重新计时',
        '锁仍在，TTL 重新计时',
        GIVES_UP,
        '在租期 + 宽限期内，锁仍在',
        '两个持有者',
        '靠其余 4 个节点保住锁',
        '重启前无法加锁',
      ),
    },
    'power-failure': {
      title: '锁服务节点断电后重启',
      text: `这里 Redis 和 Redlock 的 AOF 每秒刷盘一次，数据库使用异步提交。${IN_BOTH_MAJORITIES}`,
      expected: expected('安全', '安全', GIVES_UP, '安全', '锁丢失', '两个持有者', '锁丢失'),
    },
    'server-restarts': {
      title: '锁服务节点的进程被杀掉后重启',
      text: `各服务都使用默认配置，所以 Redis 没有开启 AOF。${IN_BOTH_MAJORITIES}`,
      expected: expected('安全', '安全', GIVES_UP, '安全', '锁丢失', '两个持有者', '安全'),
    },
    'clock-jumps': {
      title: '锁服务节点的墙上时钟跳变 10 s',
      text: `Redis 按墙上时钟判断键是否过期，不支持按单调时钟过期。${IN_BOTH_MAJORITIES}`,
      expected: expected('无影响', '无影响', '无影响', '无影响', '提前过期', '两个持有者', '对这种实现无影响'),
    },
    'clock-fast': {
      title: '为租约计时的时钟以 2 倍速运行',
      text: '持有者遇到网络分区。测量从它最后一次续期，到下一个客户端拿到锁所用的时间。在数据库锁中，走快的是等待方客户端的时钟。',
      expected: expected(
        '减半：500–600 ms',
        '减半：500 ms',
        '减半：不短于 TTL',
        '减半：1100 ms',
        '减半：500 ms',
        '仅涉及 5 个节点中的 1 个：无影响',
        '减半：500 ms',
      ),
    },
    order: {
      title: '四个客户端在等待',
      text: '它们按 c2、c3、c4、c5 的顺序请求加锁。拿到锁的顺序是怎样的？',
      expected: expected('按队列顺序', '按队列顺序', RACE, '不保证', RACE, RACE, RACE),
    },
    wakes: {
      title: '四个客户端等待时，持有者解锁',
      text: '其中有几个会收到通知？',
      expected: expected('1', '1', '全部', '实验室的模型中是 1 个：它的调用此前一直阻塞', '轮询', '轮询', '轮询'),
    },
    'round-trips': {
      title: '获取空闲的锁',
      text: '已有会话的客户端需要几次往返。',
      expected: expected('2：创建、列出子节点', '1', '2：读取、获取锁', '1', '1', '1，同时发给 5 个节点', '1'),
    },
    tokens: {
      title: 'fencing token',
      text: '前两个持有者的 token。',
      expected: expected('czxid', '创建版本', '锁索引，前提是键从不删除', '锁的世代号', '无', '无', 'token 列'),
    },
  },
  finding,
  debate,
});
