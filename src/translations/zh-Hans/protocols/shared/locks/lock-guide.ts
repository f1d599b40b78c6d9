import { translate, type Translated } from '#model/translation.ts';
import type { lockGuideStrings } from '#protocols/shared/locks/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const ALL_SERVICES = '相同故障下的各种锁服务';
const TO_PAUSED_HOLDER = { pausedHolder: '持有者暂停', locks: ALL_SERVICES };
const TO_HOLDER_CRASHES = { holderCrashes: '持有者崩溃', locks: ALL_SERVICES };
const UPDATE_LOST = '资源接受了这次写入，c2 的更新丢失了。';

const LATE_WRITE = {
  ask: 'c1 即将恢复运行。它的更新会怎样？',
  options: { erases: '覆盖 c2 的更新', refused: '被资源拒绝', notSent: 'c1 及时发现，不再写入' },
};

const UNTIL_C1_WAKES = {
  c1Paused: 'c1 持有锁，已经读取了列表。这时它因垃圾回收而暂停。',
  c2HasLock: 'c1 的租约过期，c2 拿到了锁。现在双方都自认为持有锁。',
  c2Writes: 'c2 已把自己的名字加入列表。',
  c1Wakes: 'c1 恢复运行，写回自己手里的那份列表，其中没有 c2 的名字。',
};

function guideTexts(writeRefused: string): Translated<typeof lockGuideStrings.en.fencingTokens> {
  return {
    'two-clients': {
      stops: {
        c1AsksForLock: 'c1 想把自己的名字加入列表，于是请求加锁。',
        c2Waits: 'c1 持有锁，正在处理列表。c2 只能等待。',
        c1Unlocks: 'c1 写回列表后释放锁。',
        c2Writes: 'c2 读到了 c1 写入的内容，并加上了自己的名字。更新没有丢失。',
      },
      tasks: {
        lockAgain: { ask: '让 c1 再次获取锁。', button: '对 x 加锁', stops: { c1HasLock: 'c1 持有锁。' } },
        crashHolder: {
          ask: '让 c1 崩溃，再让 c2 请求加锁。',
          button: 'c1 崩溃，c2 加锁',
          stops: { c2HasLock: 'c1 始终没有解锁，但它的租约过期了，所以 c2 拿到了锁。' },
        },
      },
      saw: ['同一时间只有一个客户端在读写，所以更新不会丢失。'],
      next: TO_PAUSED_HOLDER,
    },
    'paused-holder': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, writeRefused },
      tasks: {
        ruleOff: { ask: '关闭资源的校验，再看一遍。', button: '关闭规则', stops: { updateLost: UPDATE_LOST } },
      },
      saw: ['暂停的客户端可能已经失去了锁，却仍自认为持有锁。', '只有资源才能拒绝它迟到的写入。'],
      next: TO_HOLDER_CRASHES,
    },
    'paused-holder-unprotected': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, updateLost: UPDATE_LOST },
      tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused } } },
      saw: ['锁服务的记录中从未同时出现两个持有者，更新却还是丢失了。'],
      next: TO_HOLDER_CRASHES,
    },
    'holder-crashes': {
      question: {
        ask: 'c1 永远不会解锁了。c2 能拿到锁吗？',
        options: { atOnce: '能，立刻拿到', later: '能，但要等一会儿', never: '永远拿不到' },
      },
      stops: {
        c1Works: 'c1 持有锁，正在工作。',
        c1Crashes: 'c1 崩溃了。锁服务分不清它是崩溃还是暂停。',
        c2HasLock: 'c1 的租约已过期，c2 拿到了锁。',
      },
      saw: ['有了租约，持有者崩溃后锁会自动释放。', '但即使持有者只是变慢了，锁也同样会释放。'],
      next: TO_PAUSED_HOLDER,
    },
  };
}

export const table = translate<typeof lockGuideStrings>('lockGuide', {
  fencingTokens: guideTexts('资源已经见过 c2 更大的 token，所以拒绝了这次写入。'),
  ownerCheck: guideTexts('资源已把 c2 记为所有者，所以拒绝了这次写入。'),
});
