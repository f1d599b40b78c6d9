import type { Translated } from '#model/translation.ts';
import type { memberTexts as english } from '#protocols/raft/strings/en-guides-members.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const memberTexts = {
  'single-server-change': {
    question: { ask: '这次移除会由谁来完成？', options: { n1Itself: 'n1 自己', nextLeader: '下一任 Leader' } },
    stops: {
      n4CatchesUp: '正在添加 n4。它的日志是空的，所以 n1 先把全部条目发给它。',
      n4Joins: 'n4 成了投票成员，现在多数派是 4 个节点中的 3 个。',
      removalRequested: '接着，Leader n1 收到了移除它自己的请求。',
      n1StepsDown: 'n1 提交了移除自己的条目（计数时不算自己），然后退位。',
      electionWon: '选举超时后，剩下的 3 个节点选出了 n3。',
    },
    saw: ['只要每次只变更一个节点，任何旧多数派都与任何新多数派相交。'],
    next: { jointConsensus: '一次变更多个节点', bugOf2015: '2015 年发现的缺陷' },
  },
  'joint-consensus': {
    question: { ask: 'n2、n3 马上就确认了。这样够吗？', options: { yes: '够', no: '不够' } },
    stops: {
      changeRequested: '这一次变更要移除 n1、n2，同时添加 n4、n5。',
      jointConfig: '在一段时间内，做决定需要两个多数派：一个来自 n1、n2、n3，另一个来自 n3、n4、n5。',
      newConfig: '新成员中的多数派也保存了这个条目。从现在起，只有新成员的票才算数。',
      n1StepsDown: '变更完成。n1 不再是成员，于是退位。',
      electionWon: '新成员选出了 n3。',
    },
    saw: [
      '如果新、旧成员各自凑出一个多数派，就可能做出互相冲突的决定。',
      '所以在过渡期间，每个决定都需要两个多数派同意。',
    ],
    next: { singleServerChange: '每次变更一个节点', bugOf2015: '2015 年发现的缺陷' },
  },
  'bug-of-2015': {
    question: { ask: 'n1 又能连上 n4、n5 了。它还能当选吗？', options: { yes: '能', no: '不能' } },
    stops: {
      n5Joins: 'n1 是 Leader，但只能与 n5 通信。它添加了 n5，于是认为有 5 个成员。',
      electionWon: '其他节点选出了 n2。n2 不知道 n5 的存在，所以认为有 4 个成员。',
      n1Removed: 'n2 移除 n1，剩下 3 个成员。其中 2 个保存了这个条目，于是条目提交。',
      n1LeadsAgain: 'n1、n4、n5 占了 5 个成员中的 3 个，于是 n1 当选，却没有那个已提交的条目。',
      entriesDiffer: '现在，同一个索引上提交了两个不同的条目。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { changeWaits: '这次 n2 必须先提交一个本任期的条目，才能变更成员。' } },
    },
    saw: [
      '从同一份成员配置出发的两次变更，可能产生互不相交的多数派。',
      '所以 Leader 必须先提交一个本任期的条目，再变更成员。',
    ],
    next: { singleServerChange: '同样的变更，正确的做法', rules: '查看规则' },
  },
} satisfies Translated<typeof english>;
