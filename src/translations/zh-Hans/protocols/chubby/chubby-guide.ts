import { translate } from '#model/translation.ts';
import type { chubbyGuideStrings } from '#protocols/chubby/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const OUTAGE = {
  fileCached: 'c1 持有锁 x，并缓存了文件 x。',
  majorityCrashes: '5 个副本中有 3 个崩溃，其中包括 Master。剩下的 2 个选不出新 Master。',
  inJeopardy: 'c1 的本地租约已过期。它清空缓存，阻塞自己的调用，开始等待。',
};

export const table = translate<typeof chubbyGuideStrings>('chubbyGuide', {
  'handles-after-fail-over': {
    question: {
      ask: 'c2 已经崩溃，也没有其他客户端打开 f。f 什么时候会被删除？',
      options: { withSession: 'c2 的会话结束时', later: '再过几秒之后', never: '永远不会' },
    },
    stops: {
      filesOpen: 'c1 打开了 x 和临时文件 e，c2 打开了临时文件 f。',
      c2Crashes: 'Master 和 c2 都崩溃了。已打开句柄的列表只保存在 Master 的内存中。',
      handleRecreated: 'c1 在 KeepAlive 中列出了 e 的句柄，于是新 Master 重建了它。',
      sessionEnds: 'c2 的会话结束了。新 Master 始终不知道 c2 打开过 f。',
      oldHandleUsed: 'c1 用旧句柄写入 x。这个句柄首次使用时，Master 就会重建它。',
      ephemeralDeleted: '句柄刷新期结束。f 被删除，e 保留了下来。',
    },
    tasks: {
      noCrash: {
        ask: '让 Master 一直运行，再看一遍。',
        button: '不让 Master 崩溃',
        stops: { ephemeralDeleted: 'n1 知道 c2 持有句柄，所以 c2 的会话一结束，它就删除了 f。' },
      },
    },
    saw: [
      '句柄虽然不保存在数据库中，但 Master 崩溃后仍然有效。',
      '故障切换后，即使客户端已经不在，临时文件也可能再保留一段时间。',
    ],
    next: { accessControl: '打开文件时才检查 ACL' },
  },
  'jeopardy-and-back': {
    question: { ask: '再过 2.5 s，会有第三个副本恢复运行。c1 能保住锁吗？', options: { yes: '能', no: '不能' } },
    stops: {
      ...OUTAGE,
      newMaster: '{node} 成为新 Master，从数据库恢复了会话和锁。',
      safeAgain: 'Master 在宽限期内回复了，所以 c1 仍然持有锁。',
    },
    tasks: {
      shortGracePeriod: {
        ask: '把宽限期从 4.5 s 缩短到 2 s，再看一遍。',
        button: '缩短宽限期',
        stops: { sessionExpired: '这一次，新 Master 还没选出来，c1 就放弃了。' },
      },
    },
    saw: ['只要故障切换在宽限期内完成，对应用程序来说就只是一次延迟。'],
    next: { jeopardyAndExpired: '更长时间的中断' },
  },
  'jeopardy-and-expired': {
    question: { ask: '再过 5 s，会有第三个副本恢复运行。c1 能保住锁吗？', options: { yes: '能', no: '不能' } },
    stops: {
      ...OUTAGE,
      sessionExpired: '4.5 s 的宽限期结束了。c1 放弃了会话和锁。',
      newMaster: '{node} 成为新 Master。它不知道 c1 已经放弃，仍给旧会话授予了新的租约。',
      lockDelayed: '旧会话没有续期，现已过期，lock-delay 开始。',
    },
    tasks: {
      ruleOff: {
        ask: '让 c1 无视本地租约到期，再看一遍。',
        button: '关闭规则',
        stops: { leaseEndIgnored: 'c1 继续使用锁和缓存，但已经没有 Master 保证它们有效。' },
      },
    },
    saw: ['只要中断时间短于剩余租期加宽限期，会话就能保住。'],
    next: { delayedRequest: '迟到的请求' },
  },
  'delayed-request': {
    question: { ask: 'c1 的写入即将送达。资源会怎么处理？', options: { accepted: '接受写入', refused: '拒绝写入' } },
    stops: {
      writeDelayed: 'c1 持有锁，世代号为 1。它的写入在网络中被延迟了。',
      c1Crashes: 'c1 崩溃了，它的写入还在传输中。',
      lockDelayed: 'c1 的会话已经结束。锁暂时不可获取，好让迟到的请求先送达。',
      c2Writes: '这次写入的延迟比 lock-delay 还长。c2 已经用世代号 2 完成了写入。',
      staleToken: 'c1 的写入带着世代号为 1 的 sequencer，所以被资源拒绝了。',
    },
    tasks: {
      ruleOff: {
        ask: '让资源在写入时不校验 sequencer，再看一遍。',
        button: '关闭规则',
        stops: { updateLost: '客户端早已崩溃，它的写入却覆盖了 c2 的更新。' },
      },
    },
    saw: ['lock-delay 只能防住较短的延迟，sequencer 则能防住任意长的延迟。'],
    next: { sleepingCache: '客户端暂停，写入等待其缓存失效' },
  },
  'sleeping-cache': {
    question: {
      ask: 'c1 要写入 x，但 c2 无法响应。写入什么时候完成？',
      options: { atOnce: '立即完成', afterLease: 'c2 的租约过期时', afterPause: 'c2 恢复运行时' },
    },
    stops: {
      cacheHit: 'c2 读取过一次 x。现在它直接从缓存读取，不发送消息。',
      c2Paused: 'c2 暂停了，缓存里还有 x。',
      c1Writes: 'c1 向 x 写入新值。',
      writeWaits: 'Master 通过 KeepAlive 的响应向 c2 发送失效通知，然后等待确认。',
      writeDone: 'c2 的租约已过期，不能再使用缓存。写入完成。',
      c2Reads: 'c2 恢复运行并建立了新会话，读到的是新值。',
    },
    tasks: {
      ruleOff: {
        ask: '不等缓存失效就执行写入，再看一遍。',
        button: '关闭规则',
        stops: { staleCache: 'x 立即写入成功，而 c2 仍缓存着旧值，租约也还有效。' },
      },
    },
    saw: ['读缓存不需要发送消息，也绝不会读到旧值。', '代价是写入可能要等到某个租约过期。'],
    next: { oldMaster: '旧 Master 恢复运行' },
  },
  'old-master': {
    question: {
      ask: 'n1 即将恢复运行，c2 的读请求正等着它处理。c2 会得到什么？',
      options: { oldValue: '旧值 a', newValue: '新值 b', noAnswer: '没有响应' },
    },
    stops: {
      n1Paused: 'x 的值是 a。Master n1 暂停了，而且只有 c2 还连得上它。',
      newMaster: 'n1 的 Master 租约已过期，{node} 接任。',
      c1Writes: 'c2 的会话已在新 Master 上过期，c1 写入了 b。',
      twoMasters: 'n1 不检查自己的 Master 租约，所以仍以 Master 的身份回复。',
      staleRead: 'c2 读到旧值，还把它缓存了起来。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { masterLeaseOver: 'n1 发现自己的 Master 租约已过期，于是不回复。' } },
    },
    saw: ['只有确定不会选出其他 Master 时，Master 才能独自处理读请求。'],
    next: { oldPacket: '发给前任 Master 的数据包' },
  },
});
