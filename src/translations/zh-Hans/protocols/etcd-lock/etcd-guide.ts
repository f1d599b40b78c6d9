import { translate } from '#model/translation.ts';
import type { etcdGuideStrings } from '#protocols/etcd-lock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const HOLDER_CRASHES = 'c1 在持有锁期间崩溃，不再发送续期请求。';
const TO_OLD_LEADER = { oldLeaderRevokes: '旧 Leader 撤销有效的租约' };

export const table = translate<typeof etcdGuideStrings>('etcdGuide', {
  'all-watch-the-holder': {
    question: { ask: 'c1 即将解锁。排在队尾的 c4 会被唤醒吗？', options: { yes: '会', no: '不会，还没轮到它' } },
    stops: {
      c1HasLock: 'c1 创建的键最早，所以它持有锁。',
      allWatch: 'c2、c3、c4 都创建了自己的键。本次运行中，它们全都监听 c1 的键。',
      watchFires: 'c1 的键被删除，三个客户端都收到了通知。',
      c2HasLock: 'c2 持有锁。c3、c4 白白被唤醒，只能继续等待。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { watchFires: '每个客户端只监听排在自己前面的那个键，所以只有 c2 收到通知。' },
      },
    },
    saw: ['监听连成一条链后，无论有多少客户端在等，每次释放都只唤醒一个。'],
    next: { missedDeletion: '监听设置得太晚' },
  },
  'expired-while-waiting': {
    question: { ask: 'c1 即将解锁。之后谁会自认为持有锁？', options: { c3Alone: '只有 c3', c2AndC3: 'c2 和 c3' } },
    stops: {
      c2CutOff: 'c1 持有锁，c2、c3 在等待。这时 c2 遇到了网络分区。',
      leaseRevoked: 'c2 的租约已过期，它的键被删除。',
      c2Reconnects: 'c2 重新连上了，仍在监听 c1 的键。',
      c3HasLock: '现在 c3 的键最早，所以它拿到了锁。',
      c2TakesLockToo: 'c2 发现没有更早的键，也拿到了锁，尽管它自己的键早已被删除。',
    },
    tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { ownKeyLost: 'c2 发现自己的键已经不在了，所以放弃获取锁。' } } },
    saw: ['即使前面没有更早的键，客户端也必须确认自己的键还在。'],
    next: TO_OLD_LEADER,
  },
  'renewed-for-ever': {
    question: { ask: 'TTL 是 1 秒。c1 的租约会在下一任 Leader 崩溃之前过期吗？', options: { yes: '会', no: '不会' } },
    stops: {
      holderCrashes: HOLDER_CRASHES,
      leaderCrashes: 'Leader 也崩溃了，它记录的租约截止时间随之丢失。',
      secondLeader: '新 Leader 把每个租约的剩余时间重置为完整的 TTL 加一个选举超时。',
      thirdLeader: '租约还没过期，那一任 Leader 就崩溃了。下一任又重新开始倒计时。',
      leaseRevoked: '终于有一任 Leader 在任的时间足够长。持有者崩溃 4 秒之后，租约才过期。',
    },
    saw: ['TTL 只是租约有效期的下限，每次选举都会延长租约。'],
    next: { leaseCheckpoints: '检查点让无人续期的租约过期' },
  },
  'lease-checkpoints': {
    question: {
      ask: 'Leader 即将崩溃。新 Leader 会把 c1 的租约重置为完整的 TTL 吗？',
      options: { yes: '会', no: '不会，比这更短' },
    },
    stops: {
      holderCrashes: HOLDER_CRASHES,
      checkpointProposed: 'Leader 每 200 ms 把租约的剩余时间写入日志。',
      checkpointUsed: '新 Leader 从最近的检查点接着计时，再加一个选举超时。',
      leaseRevoked: '没有哪一任 Leader 撑满一个 TTL，但租约还是过期了。',
      c2HasLock: 'c2 持有锁。它自己的检查点已被续期请求清除。',
    },
    saw: ['有了检查点，选举就不再重置 TTL，代价是要多写一些日志条目。'],
    next: { noExtension: '新 Leader 不延长租约' },
  },
  'mixed-tokens': {
    question: { ask: '只有 c3 自认为持有锁。资源会处理它的请求吗？', options: { yes: '会', no: '不会' } },
    stops: {
      keysCreated: 'c1、c2、c3 各有一个键，创建版本分别是 2、3、4。',
      headerToken: 'c2 在修订版本 5 拿到锁，就用 5 作为 token。',
      c3HasLock: '接下来轮到 c3。它用键的创建版本作为 token，也就是 4。',
      staleToken: '资源已经见过 token 5，所以拒绝了真正的持有者。',
    },
    saw: ['两种修订版本都会随着锁易主而递增，但同一把锁的所有客户端必须用同一种。'],
    next: { throughAFollower: '经由 Follower 转发' },
  },
  'follower-hangs': {
    question: { ask: 'Leader 和另一个 Follower 都正常。c1 能保住锁吗？', options: { yes: '能', no: '不能' } },
    stops: {
      followerHangs: 'c1 持有锁，通过 Follower n2 发送续期请求。这时 n2 卡住了。',
      c1Waits: 'c1 收不到响应。但连接没有断开，所以它继续等 n2。',
      leaseRevoked: 'Leader 整整一个 TTL 都没有收到续期请求，于是撤销了租约。',
      c2HasLock: 'c1 和集群自始至终都在正常工作，锁却到了 c2 手里。',
    },
    tasks: {
      keepAlive: {
        ask: '让客户端能检测出节点没有响应，再看一遍。',
        button: '开启传输层保活',
        stops: { hangsAgain: '和刚才一样，n2 卡住了。', c1MovesOn: 'c1 不再等 n2，改为通过 n3 续期。' },
      },
    },
    saw: [
      '节点崩溃时连接会断开，卡住时却不会。',
      '租约的 TTL 应当远大于 DialKeepAliveTime，而 gRPC 会把后者提高到至少 10 s。',
    ],
    next: TO_OLD_LEADER,
  },
  'stuck-watch': {
    question: {
      ask: 'c1 即将解锁，n1 和 n2 都正常。谁会开始使用这把锁？',
      options: { c2: 'c2', c3: 'c3', neither: '都不会' },
    },
    stops: {
      n3CutOff: 'c1 持有锁，c2 在 n3 上监听它的键。这时 n3 与其他节点断开了。',
      watchStays: 'n3 无法为 c2 续期，所以 c2 改向 n1 发送续期请求。它的监听仍留在 n3 上。',
      c1Unlocks: 'c1 的键被删除，锁归 c2 所有。n3 看不到这次删除。',
      stillWaiting: 'c2 没有收到通知。它还在不断续期，所以 c3 也拿不到锁。',
    },
    tasks: {
      requireLeader: {
        ask: '让监听在没有 Leader 的节点上失败，再看一遍。',
        button: '要求有 Leader',
        stops: {
          watchCancelled: 'n3 已经连续三个选举超时没有 Leader，于是取消了 c2 的监听。',
          c2Leaves: 'c2 的请求失败，它删除了自己的键，也就失去了在队列中的位置。',
          c3HasLock: 'c1 解锁，c3 拿到了锁。',
        },
      },
    },
    saw: [
      '没有 Leader 的节点不会关闭监听，但也没有任何事件可以通知。',
      '调用 Lock 时应传入 WithRequireLeader，失败后再调用一次。',
    ],
    next: { followerHangs: 'Follower 卡住' },
  },
  'old-leader-revokes': {
    question: { ask: 'n1 已不是 Leader。它还能撤销 c1 的租约吗？', options: { yes: '能', no: '不能' } },
    stops: {
      leaderPaused: 'c1 持有锁。Leader n1 卡住了，比如遇到了一次很慢的磁盘写入。',
      leaseRenewed: '现在 n2 是 Leader，c1 改向它续期。',
      oldLeaderResumes: 'n1 恢复运行。它记录的租约截止时间全都过了。',
      revocationForwarded: 'n1 的 Raft 层已经在跟随 n2，但它的 lessor 仍要撤销租约。提案被转发了出去。',
      lockLost: 'n2 提交了撤销条目。c1 明明按时续了期，却失去了锁。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { revocationDropped: 'lessor 先向 Raft 层核实，得知 n1 不是 Leader，于是不撤销任何租约。' },
      },
    },
    saw: ['只有在接收续期请求的节点上，租约的截止时间才算数。'],
    next: { consulLockNoLockDelay: 'Consul 的 lock-delay' },
  },
});
