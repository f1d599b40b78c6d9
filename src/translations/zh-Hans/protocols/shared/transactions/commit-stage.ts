import { translate } from '#model/translation.ts';
import type { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { DECISIONS, DONE } from './zh-phrases.ts';

export const table = translate<typeof commitStageStrings>('commit-stage', {
  outcomes: DONE,
  outcomeOf: (outcome, operations) => `${outcome}：${operations}`,
  transaction: (client, number, isRetry) =>
    zh`${client} 的事务${number === null ? '' : ` #${number}`}${isRetry ? '（重试）' : ''}`,
  shortName: (client, number) => (number === null ? client : `${client} #${number}`),
  coordinatesFor: (name) => zh`处理 ${name}`,
  stillOpen: (name) => zh`${name} 尚未结束`,
  holds: (keys, phase) => zh`${phase === null ? '' : `${phase}，`}持有 ${keys.join('、')}`,
  waitsFor: (key, holder) => zh`等待 ${holder} 持有的 ${key}`,
  waitedFor: (keys) => zh`曾等待 ${keys}`,
  notLocked: (value) => `${value}，未加锁`,
  orders: DECISIONS,
  undecided: '尚未决定',
  undecidedOnDisk: '磁盘上无决定',
  idle: '没有事务',
  willVoteNo: '将投反对票',
  votedYes: '已投赞成票',
  waiting: (names) => (names.length > 2 ? `${names.length} 个在等锁` : zh`${names.join('、')} 等锁`),
  canCommit: '能提交吗？',
  askOutcome: '结果呢？',
  unknown: '不知道',
  readOnly: '只读',
});
