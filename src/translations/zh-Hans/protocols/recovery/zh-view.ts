import type { Millis } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { Change } from '#protocols/recovery/node/state.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { hasRows, KINDS, PROBLEMS, REJECTIONS } from './zh-phrases.ts';

const rows = (count: number): string => (count === 0 ? '无数据' : zh`${count} 行`);
export const writes = (count: number): string => zh`${count} 次已确认的写入`;
const duration = (time: Millis): string => (time < 1_000 ? `${time} ms` : `${Number((time / 1_000).toFixed(2))} s`);

/** Predicates whose subject is the lost writes. */
const CAUSES = {
  target: '是在恢复目标之后提交的',
  'end-of-log': '不在归档日志中',
  gap: '位于缺失的日志段中或在它之后',
  snapshot: '是在快照之后提交的',
  replica: '未被从节点应用',
  'other-timeline': '是在另一条时间线上提交的',
  'two-primaries': '是仍在运行的旧主节点接受的',
  'not-replayed': '位于一条已归档却没有被重放的记录之后',
  disk: '已不在主节点的磁盘上',
};

export const lostBecause = (count: number, cause: keyof typeof CAUSES): string =>
  zh`${count === 1 ? '这次' : '这些'}写入${CAUSES[cause]}`;

const change = (one: Change): string =>
  one.type === 'put' ? one.key : one.type === 'delete' ? zh`删除 ${one.key}` : 'name' in one ? one.name : '全部删除';

const legend = {
  write: '写入',
  exposed: '无法从归档恢复的写入',
  lost: '丢失的写入',
  mistake: '误删',
  point: '还原点',
  opened: '时间线的起点',
  backup: '全量备份或快照',
  incremental: '增量备份',
  removed: '已删除的备份',
  archived: '已归档的日志段',
  pending: '未归档的日志段',
  missing: '缺失的日志段或失败的恢复',
};

const SEGMENTS = { archived: '已归档', pending: '未归档', missing: '在归档中缺失' };

const chart = {
  title: '恢复',
  backups: '备份',
  timeline: (timeline) => zh`时间线 ${timeline}`,
  log: '日志段',
  replica: '从节点',
  recovery: '恢复',
  rpo: '数据丢失（RPO）',
  rto: '停机时间（RTO）',
  exposed: '有风险的写入',
  lost: '丢失的写入',
  unknown: '–',
  mistake: '误删',
  opens: (node) => zh`${node} 上线`,
  target: '目标',
  endOfLog: '重放结束',
  duration,
  change,
  legend,
  backup: (name, megabytes) => `${name} · ${megabytes} MB`,
  removed: (name) => zh`${name} 已从归档中删除`,
  write: (xid, one, kind) =>
    one.type === 'restore-point'
      ? zh`还原点 ${one.name}`
      : zh`事务 ${xid}（${one.type === 'put' ? `${one.key} = ${one.value}` : change(one)}）：${legend[kind]}`,
  fork: (timeline, xid) => zh`时间线 ${timeline} 在事务 ${xid} 之后分出`,
  segment: (number, kind) => zh`日志段 ${number} ${SEGMENTS[kind]}`,
  applied: (xid) => zh`从节点已把日志应用至事务 ${xid}`,
  delayed: (count) => ({ label: zh`${count} 条延迟中`, text: zh`从节点还有 ${count} 条记录已收到但尚未应用` }),
  deleted: (xid, hasBackup) => zh`事务 ${xid} 删除了所有行。${hasBackup ? '' : '归档中没有可供恢复的备份。'}`,
  down: (node) => zh`${node} 没有在提供服务。`,
} satisfies Translated<ViewStrings['chart']>;

export const chineseView = {
  none: '无',
  rows,
  chart,
  log: {
    title: '日志与备份',
    backup: '备份',
    storedAt: (name, time) => `${name}，${duration(time)}`,
    archive: '归档',
    noLog: '没有日志',
    otherTimelines: (timelines) =>
      timelines.length > 3
        ? zh`归档中还有 ${timelines.length} 条时间线。`
        : zh`归档中还有时间线 ${timelines.join('、')}。`,
    down: '已宕机',
    lost: '已丢失',
    lostCount: (count) => zh`${count} 次写入`,
    target: '恢复到此处',
    transaction: (xid, label) => zh`事务 ${xid}（${label}）`,
    removed: (name) => zh`缺少 ${name}`,
    ownLog: '附带日志',
    missing: '缺失',
    atRisk: '有风险',
    copied: '来自备份',
    replayed: '已重放',
    skipped: '已跳过',
    delayed: '延迟中',
  },
  roles: {
    primary: '主节点',
    replica: '从节点',
    archive: '归档节点',
    spare: '备用节点',
    recovering: '恢复中',
    paused: '已暂停',
  },
  fields: {
    rows: '数据行',
    timeline: '时间线',
    xid: 'xid',
    segment: '当前日志段',
    unarchived: '待归档的日志段',
    received: '待应用的记录',
    backups: '备份',
    segments: '日志段',
  },
  labels: {
    WalData: ({ records }) =>
      records.length === 1 ? zh`日志：${change(records[0]!.change)}` : zh`${records.length} 条记录`,
    WalReceived: '已收到',
    ArchiveSegment: ({ segment }) => zh`日志段 ${segment.number}`,
    SegmentArchived: '已归档',
    StoreBackup: ({ backup }) => (backup.kind === 'snapshot' ? '快照' : '备份'),
    BackupStored: ({ name }) => zh`已存为 ${name}`,
    FetchBackup: '备份？',
    BackupFiles: ({ chain }) => zh`备份 ${chain.at(-1)!.name}`,
    BackupUnavailable: '无法恢复',
    FetchSegment: ({ number }) => zh`日志段 ${number}？`,
    SegmentFile: ({ number, segment }) => (segment === null ? '未找到' : zh`日志段 ${number}`),
    CreateTimeline: '新时间线？',
    TimelineCreated: ({ history }) => zh`时间线 ${history.at(-1)!.timeline}`,
    FindPrimary: '查找主节点',
    NewPrimary: '新主节点',
  },
  legend: {
    leading: '主节点',
    following: '从节点',
    learning: '恢复中',
  },
  panels: {
    recoveries: { title: '恢复记录', empty: '还没有恢复或提升过任何节点。' },
    files: { title: '归档', empty: '归档是空的。' },
  },
  columns: { target: '目标', result: '结果', file: '文件', contents: '内容' },
  file: ({ timeline, number }) => zh`时间线 ${timeline} 的日志段 ${number}`,
  backup: ({ name, kind, parent }, megabytes) =>
    zh`${name} 是 ${megabytes} MB 的${KINDS[kind]}${parent === null ? '' : zh`，依赖于 ${parent.name}`}。`,
  exposure: (hasBackup, count, newTimeline) =>
    !hasBackup
      ? zh`没有可用的备份${count === 0 ? '' : zh`，所以这 ${writes(count)}${count === 1 ? '' : '都'}无法从归档恢复`}。`
      : count === 0
        ? newTimeline === null
          ? '主节点确认过的所有写入都能从归档恢复。'
          : zh`可以从归档恢复出时间线 ${newTimeline} 的当前状态，但其中不含已丢失的写入。`
        : zh`如果从归档恢复，会丢失 ${writes(count)}。`,
  attempts: {
    running: (node) => zh`${node} 正在恢复。`,
    paused: (node, count) => zh`${node} 已暂停在恢复目标处，${hasRows(count)}。可以提升它，或者恢复到其他目标。`,
    abandoned: (node) => zh`${node} 的这次恢复已中断，或被另一次恢复取代。`,
    failed: (node, problem, target) => zh`${node} 无法恢复。${PROBLEMS[problem](target)}`,
    opened: ({ node, timeline, rows: count, lost, cause, keepsMistake, loss, down }) =>
      [
        zh`${node} 已在时间线 ${timeline} 上开始提供服务，${hasRows(count)}。`,
        keepsMistake ? '它的历史中包含那次删除，所以删掉的行没有找回来。' : '',
        lost > 0 ? zh`丢失了 ${writes(lost)}，${lostBecause(lost, cause)}。` : keepsMistake ? '' : '没有丢失写入。',
        keepsMistake ? '' : zh`数据丢失 ${duration(loss)}，停机 ${duration(down)}。`,
      ].join(''),
  },
  conclusion: {
    recovered({ node, rows: count, lost, cause, keepsMistake }) {
      const loss = zh`丢失了 ${lost} 次已确认的写入，${lostBecause(lost, cause)}`;
      if (!keepsMistake)
        return zh`${node} ${count === 0 ? '没有恢复任何行' : `恢复了 ${count} 行`}，${lost > 0 ? loss : '这次恢复没有丢失数据'}。`;
      return zh`被删除的行没有找回来，因为 ${node} 也应用了那次删除。${lost > 0 ? `它还${loss}。` : ''}`;
    },
    downtime: (time) => zh`数据有 ${duration(time)} 不可用。`,
    lost: (count) => zh`数据库丢失了 ${count} 次已确认的写入。`,
    down: (node) => zh`主节点 ${node} 没有在提供服务，也没有节点接替它。`,
    backedUp: (name) => zh`备份 ${name} 已存入归档。`,
    doRowsReturn: '数据能找回来吗？',
    serving: (node) => zh`主节点 ${node} 可以接受写入。`,
    archiveIsBack: '归档又可以使用了。',
    archiveUnavailable: (node, why) =>
      zh`归档节点 ${node} ${{ down: '宕机', paused: '暂停', 'cut off': '断开' }[why]}期间，无法归档，也无法从归档恢复。`,
    deleted: '所有行都被删除了，还没有哪次恢复把它们找回来。',
  },
  report: {
    labels: { rejected: '已拒绝', backup: '备份', recovery: '恢复', outage: '服务中断', archive: '归档' },
    rejected: ({ at, node, command, why }) => `${at}ms request ${node} ${command}：${REJECTIONS[why]}`,
    outage: (since) => zh`数据从 ${duration(since)} 起一直不可用。`,
    lost: (cause) => zh`已确认，但${CAUSES[cause]}`,
  },
  stage: {
    deletedAll: '已全部删除',
    timeline: (timeline) => zh`时间线 ${timeline}`,
    backups: (count) => zh`${count} 个备份`,
    segments: (count) => zh`${count} 个日志段`,
  },
} satisfies Translated<ViewStrings>;
