import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { availabilityStrings } from '#protocols/sharded/strings/en-conclusion.ts';
import { nodeList, requestText, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const shardsText = (keys: readonly string[], shards: readonly number[]): string =>
  `分片 ${shards.join('、')}${keys.length === 0 ? '' : zh`（键 ${shortList(keys)}）`}`;

function health(group: string, state: string): string {
  const name = group === 'g0' ? '控制器' : group;
  if (state === 'unreachable') return zh`没有客户端能联系上${name}`;
  return zh`${name}没有${state === 'down' ? '运行中的节点' : '多数派'}`;
}

export const table = translate<typeof availabilityStrings>('sharded-conclusion', {
  health,
  noOwner: '还没有副本组加入',
  moving: (from, to, obstacle) =>
    obstacle === null ? zh`从 ${from} 到 ${to} 的迁移尚未完成` : zh`到 ${to} 的迁移尚未完成，而${obstacle}`,
  unavailable: (keys, shards, why) => zh`${shardsText(keys, shards)}不可用，因为${why}。`,
  locked: (keys, coordinator, isHalted) =>
    zh`事务仍锁着键 ${shortList(keys)}，而它的协调者 ${coordinator} ${isHalted ? '没有多数派' : '不可达'}。`,
  available: (keys, shards) => zh`${shardsText(keys, shards)}可用。`,
  allAvailable: '所有键都可用，因为每个分片的副本组都有多数派。',
  controller: (state) =>
    `${health('g0', state)}，因此${state === 'down' ? '没有分片表的客户端找不到任何键' : '无法开始新的迁移'}。`,
  placement: (groups) =>
    `所有键都可用：${groups.map(([group, keys]) => zh`${group} 负责 ${shortList(keys)}`).join('；')}。`,
  moved: (shards, keys, to) => zh`迁移已完成，${nodeList(to)} 已收到${shardsText(keys, shards)}。`,
  assigned: (shards, keys, to) => zh`${nodeList(to)} 仍在等待${shardsText(keys, shards)}。`,
  committed: (transaction) => zh`事务 ${transaction} 已在涉及的每个副本组中提交。`,
  harms: {
    ExactlyOnce: (client, command) => ({ text: zh`${client} 的${requestText(command)} 执行了两次。` }),
    OwnerExecutes: (client, command, group, shard) =>
      withCause(zh`${group} 执行了 ${client} 的${requestText(command)}`, zh`，尽管它当时并不负责分片 ${shard}。`),
  },
  refused: (writes) => zh`${writeList(writes)} 被拒绝`,
  notExecuted: (writes) => zh`${writeList(writes)} 尚未执行`,
  neverExecuted: (writes) => zh`${writeList(writes)} 最终没有执行`,
  inDoubt: (writes) => zh`${writeList(writes)} 存疑：已准备，但尚未决定`,
  questions: { move: '哪些键会随之迁移？', crash: '哪些键会不可用？' },
});
