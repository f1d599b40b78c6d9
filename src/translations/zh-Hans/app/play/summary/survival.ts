import type { survivalStrings } from '#app/play/summary/strings/en-survival.ts';
import { roughDuration } from '#base/english.ts';
import type { Failure } from '#checks/survival/failures.ts';
import { translate } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

const CLAUSES = {
  none: '没有故障',
  'leader-crashes': 'Leader 崩溃',
  'leader-cut-off': 'Leader 被隔离',
  'leader-disk-stuck': 'Leader 的磁盘卡住',
  'follower-crashes': '一个 Follower 崩溃',
  'follower-link-cut': '一个 Follower 与 Leader 的链路中断',
};

function clauseOf(failure: Failure): string {
  if (failure.kind === 'site-link-cut') return zh`${failure.sites.join('–')} 链路中断`;
  if ('site' in failure) return failure.kind === 'site-down' ? zh`${failure.site} 宕机` : zh`${failure.site} 被隔离`;
  return CLAUSES[failure.kind];
}

const anyOf = (failures: readonly Failure[]): string => joinList(failures.map(clauseOf), '或');

export const table = translate<typeof survivalStrings>('survival', {
  failure: clauseOf,
  headline: {
    anySite: '失去任何一个站点，集群都能继续工作。',
    anyServer: '失去任何一个节点，集群都能继续工作。',
    stops: (failures) => zh`如果${anyOf(failures)}，写入将无法恢复。`,
    neverSettles: (failures) => zh`如果${anyOf(failures)}，写入将反复中断。`,
    noLeader: '即使没有故障，也没有节点能保持 Leader 身份。',
  },
  details: {
    otherFailures: (count) => zh`另有 ${count} 种故障也会让写入中断。`,
    timeoutsTooShort: '请试试更长的超时时间。',
    writeTime: (site, minMs, maxMs, dependsOnLeader) =>
      zh`没有故障时，${site === null ? '' : zh`来自 ${site} 的`}写入耗时 ${minMs === maxMs ? minMs : `${minMs} 至 ${maxMs}`} ms${dependsOnLeader ? '，取决于 Leader 的位置' : ''}。`,
    outage: (slowest, medianMs, worstMs) =>
      zh`${clauseOf(slowest)}时恢复最慢，中断时长的中位数约为 ${roughDuration(medianMs)}。所有故障中最差的一次运行为 ${roughDuration(worstMs)}。`,
  },
  margin: {
    atOnce: (quorum, voters, canFail, hasNonVoters) => {
      const noun = hasNonVoters ? '投票成员' : '节点';
      const size = zh`${2 * quorum > voters ? '多数派' : 'Quorum'}是 ${voters} 个${noun}中的 ${quorum} 个`;
      if (canFail === 0) return zh`${size}，因此任何${noun}都不能宕机。`;
      if (canFail === 1) return zh`${size}，因此同一时间只能有 1 个${noun}宕机。`;
      return zh`${size}，因此任意 ${canFail} 个${noun}可以同时宕机。`;
    },
    afterSiteLoss: (sites, canFail, hasNonVoters) => {
      const noun = hasNonVoters ? '投票成员' : '节点';
      const others = canFail === 0 ? zh`其他${noun}都不能再出故障` : zh`还可以再有 ${canFail} 个${noun}出故障`;
      return zh`${sites === null ? '一个站点' : joinList(sites, '或')}宕机期间，${others}。`;
    },
  },
  headings: {
    failure: '故障',
    leaderIn: (site) => zh`Leader 在 ${site}`,
    outage: '中断',
    writeTime: '写入耗时',
  },
  cell: {
    noOutage: '无',
    worst: (ms) => zh`最差 ${roughDuration(ms)}`,
    noClient: (client) => zh`${client} 无法连通`,
    'no-quorum': '写入停止：没有多数派',
    'no-leader': '写入停止：没有 Leader',
    unstable: '反复中断',
    'cannot-lead': '无法担任 Leader',
  },
  method: (seeds) => zh`以上是模拟时间，不含客户端的重试。中断时长是 ${seeds} 次运行的中位数。`,
  clientsOfSites: '站点宕机时，其客户端仍在运行；站点被隔离时，其客户端也一同被隔离。',
  legend: '每个单元格先给出中断时长，再给出之后的写入耗时。',
});
