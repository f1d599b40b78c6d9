import { translate } from '#model/translation.ts';
import type { NoteParams, RecoveryRule } from '#protocols/recovery/node/notes.ts';
import type { recoveryStrings } from '#protocols/recovery/strings/en.ts';
import type { PropertyParams } from '#protocols/recovery/verify/properties.ts';
import { allOn, asTyped, noteTexts, propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { hasRows, KINDS, PROBLEMS, REJECTIONS } from './zh-phrases.ts';
import { chineseView, lostBecause, writes } from './zh-view.ts';

const CLOSED = {
  full: '日志段已写满。',
  timeout: 'archive_timeout 已到。',
  operator: '运维人员要求切换日志段，相当于 pg_switch_wal()。',
  backup: '基础备份在开始和结束时都会切换到新的日志段。',
};

const ENDS = {
  target: '已到达恢复目标。',
  'end-of-log': '没有更多日志可以重放。',
  gap: '下一个日志段缺失。这看起来就像日志到了末尾，所以 PostgreSQL 不会发出警告。',
  snapshot: '只恢复快照，不重放之后的任何日志。',
  replica: '从节点提升时会应用已收到的记录，如果有恢复目标，就应用到目标为止。此时延迟设置不起作用。',
};

const notes = noteTexts<NoteParams, RecoveryRule>({
  committed: ({ xid, segment }, node) => zh`${node} 提交事务 ${xid}
    它的记录已落盘，位于日志段 ${segment}。要等这个日志段关闭后，记录才会进入归档。`,
  'all-rows-deleted': ({ xid, rows }, node) => zh`${node} 删除所有行
    事务 ${xid} 删除了 ${rows} 行。它和其他事务一样提交、一样复制。`,
  'restore-point-created': ({ name }, node) => zh`${node} 创建还原点 ${name}
    恢复时指定 ${`name=${name}`}，就可以停在这里。`,
  'segment-closed': ({ segment, why }, node) => zh`${node} 关闭日志段 ${segment}
    ${CLOSED[why]}`,
  'segment-archived': ({ timeline, segment, records }, node) => zh`${node} 归档时间线 ${timeline} 的日志段 ${segment}
    其中有 ${records} 条记录。`,
  'segment-recycled': ({ segment }, node, off) => zh`${node} 回收日志段 ${segment}
    ${allOn(off, 'archive-before-recycle') ? '归档节点已确认保存了副本。' : '它没有等归档节点确认保存了副本。'}`,
  'backup-started': ({ kind, rows }, node) => zh`${node} 创建${KINDS[kind]}
    ${kind === 'snapshot' ? zh`快照记录的是某一瞬间的数据，共 ${rows} 行。` : zh`${rows === 0 ? '没有要复制的行' : zh`有 ${rows} 行要复制`}，备份期间写入照常继续。`}`,
  'row-copied': ({ key }, node) => zh`${node} 复制 ${key} 这一行
    如果这一行此后有变化，新值就只在日志中。`,
  'backup-stored': ({ name, kind, megabytes, parent }, node) => zh`${node} 保存 ${name}
    这是 ${megabytes} MB 的${KINDS[kind]}${parent === null ? '' : zh`，没有 ${parent} 就无法恢复`}。`,
  'file-removed': (
    { what, name },
    node,
  ) => zh`${node} 删除${what === 'history' ? zh`时间线 ${name} 的历史文件` : zh`${what === 'segment' ? '日志段' : '备份'} ${name}`}
    要等到恢复时需要这个文件，才会有节点发现它不见了。`,
  'replica-applied': ({ xid, deletesAll }, node) => zh`${node} 应用事务 ${xid}
    ${deletesAll ? '它也删除了自己的所有行。从节点分不清误操作和正常的写入。' : '从节点会重做主节点的每一次修改。'}`,
  'replica-delays': ({ xid, wait }, node) => zh`${node} 推迟应用事务 ${xid}
    记录已落盘，但按照 recovery_min_apply_delay，还要再等 ${wait} ms 才能应用。`,
  'replica-cannot-follow': ({ replica }, node) => zh`${node} 停止向 ${replica} 发送日志
    ${replica} 已不再是从节点，或者它的日志接不上 ${node} 现有的记录。`,
  'restore-started': ({ chain, megabytes, target }, node) => zh`${node} 恢复 ${list(chain)}
    它清空自己的数据，并从归档中复制 ${megabytes} MB。恢复目标是 ${target}。`,
  'backup-restored': ({ rows }, node) => zh`${node} 复制完备份
    它现在${hasRows(rows)}。`,
  'segment-replayed': ({ timeline, segment, records }, node) => zh`${node} 重放时间线 ${timeline} 的日志段 ${segment}
    它应用了 ${records} 条记录。`,
  'segment-skipped': ({ segment, later }, node) => zh`${node} 跳过缺失的日志段 ${segment}
    它从日志段 ${later} 继续重放，漏掉了中间的修改。`,
  'replay-ended': ({ end, xid, rows }, node) => zh`${node} 停在事务 ${xid} 之后，${hasRows(rows)}
    ${ENDS[end]}`,
  'recovery-paused': ({ rows }, node) => zh`${node} 暂停在恢复目标处，${hasRows(rows)}
    它会处理读请求，方便你检查数据。可以提升它，或者恢复到其他目标。`,
  'recovery-failed': ({ problem, target }, node) => zh`${node} 无法恢复
    ${PROBLEMS[problem](target)}`,
  promoted: ({ timeline, rows }, node, off) => zh`${node} 以主节点身份在时间线 ${timeline} 上开始提供服务
    它${hasRows(rows)}。${allOn(off, 'new-timeline') ? '新的日志段带有新时间线的编号，所以不会覆盖旧的日志段。' : '它沿用旧的时间线，所以新的日志段会与已归档的重名。'}`,
  'command-rejected': ({ command, why }, node) => zh`${node} 拒绝执行“${command.replaceAll('\n', ' ')}”
    ${REJECTIONS[why]}`,
});

const valueText = (key: string, value: string | null): string =>
  value === null ? zh`没有 ${key} 这一行` : `${key} = ${value}`;

const properties = propertyTexts<PropertyParams>(
  {
    AcknowledgedWritesSurvive: `已确认的写入不丢失
      向客户端确认过的每次写入都仍然存在，并且最新的主节点上也有，误执行的 delete-all 除外。`,
    MistakeUndone: `误操作已撤销
      执行 delete-all 之后，有节点完成了恢复或提升，并且它的历史中没有这次删除。`,
    RecoverySucceeds: `恢复成功
      恢复时能找到作为起点的备份或快照，并到达恢复目标。`,
    RestoredStateExisted: `恢复出的状态确实存在过
      恢复后的各行数据，与主节点提交最后一个被重放的事务时完全相同。每次读取的结果也以同样的方式与主节点的数据比较。`,
    NoArchiveGap: `归档没有空洞
      归档中最旧的文件和最新的文件之间，不缺任何日志段。`,
    ArchiveNeverOverwritten: `已归档的日志段不再改变
      归档中的日志段不会被内容不同的日志段覆盖。`,
    Recovered: `有节点完成恢复
      从节点或完成恢复的节点已作为主节点开始提供服务。`,
    WriteAcknowledged: `有写入得到确认
      客户端收到了写入的响应。`,
  },
  {
    AcknowledgedWritesSurvive: ({ node, count, ops, cause }) =>
      zh`${node} 缺少 ${writes(count)}（${list(ops)}${count > ops.length ? ' 等' : ''}），${lostBecause(count, cause)}。`,
    MistakeUndone: ({ node, xid }) => zh`${node} 应用了删除所有行的事务 ${xid}。`,
    RecoverySucceeds: ({ node, problem, target }) => chineseView.attempts.failed(node, problem, target),
    RestoredStateExisted: ({ node, xid, key, found, expected }) =>
      zh`${node} 上${valueText(key, found)}，但事务 ${xid} 提交后，主节点上${valueText(key, expected)}。`,
    NoArchiveGap: ({ segment }) => zh`归档中缺少日志段 ${segment}，但下一个日志段还在。`,
    ArchiveNeverOverwritten: ({ timeline, segment }) =>
      zh`时间线 ${timeline} 的日志段 ${segment} 被内容不同的日志段覆盖了。`,
    Recovered: ({ node }) => zh`${node} 已作为主节点开始提供服务。`,
    WriteAcknowledged: () => '一次写入得到了确认。',
  },
);

export const table = translate<typeof recoveryStrings>('recovery', {
  name: '备份与恢复',
  system: 'PostgreSQL',
  epoch: '时间线',
  epochText: String,
  leaderLabel: (node) => zh`${node} 上线`,
  promise: '有了基础备份和连续的归档日志，就能把数据库恢复到日志中此后任意一次提交时的状态。',
  survives: [
    '误删：恢复备份，再把日志重放到误删前的一刻',
    '所有数据库节点都损毁，前提是归档还在',
    '误操作，前提是赶在延迟从节点应用它之前发现',
    '归档节点暂时宕机：主节点会保留日志段并重试',
  ],
  fails: [
    '只靠从节点：它几毫秒内就会应用误操作',
    '当前日志段中的写入，因为该日志段尚未归档',
    '晚于所用快照或恢复目标的写入',
    '日志段缺失：恢复到那里就结束，没有任何警告',
    '备份链断裂的增量备份',
  ],
  differences: [
    'archive_mode 默认开启；即使关闭，时间线历史文件也会保存。取值 always 按 on 处理，所以从节点不会归档。',
    '备份复制的是行而不是页，每一行和每条日志记录都按 1 MB 计算。',
    '备份、备份链或时间线缺失时，节点在清空数据之前就会发现。',
    '节点如果在恢复期间崩溃，重启后就没有任何数据。PostgreSQL 则会继续恢复。',
    'recovery_target_action 不能设为 shutdown。',
    '提升时要等待归档节点分配时间线编号。PostgreSQL 不会等待，因此可能重复使用编号。',
    '从节点只跟随第一个节点，而且只有日志恰好止于分叉点时，才会跟随新的时间线。',
    '从节点如果还没收到恢复目标处的日志，就会拒绝这个目标，而 PostgreSQL 会等待日志到达。',
    '只恢复快照而不重放日志时，会开始新的时间线。PostgreSQL 则留在旧时间线上。',
  ],
  cluster: ({ servers: [primary, ...others] }) =>
    others.length === 0
      ? zh`${primary} 是主节点，没有归档节点`
      : others.length === 1
        ? zh`${primary} 起初是主节点，${others[0]} 是归档节点`
        : zh`起初 ${primary} 是主节点，${others[0]} 是从节点；${others[1]} 是归档节点${others.length > 2 ? zh`；备用节点：${list(others.slice(2))}` : ''}`,
  failures: {
    AcknowledgedWritesSurvive: { what: '已确认的写入丢失了。', guarantee: '持久性' },
    MistakeUndone: { what: '误删仍未撤销。', guarantee: '能撤销误操作', short: '能找回这些行' },
    RecoverySucceeds: { what: '恢复失败了。', guarantee: '恢复成功', short: '成功' },
    ArchiveNeverOverwritten: { what: '已归档的日志段被覆盖了。', guarantee: '日志段不重名' },
    NoArchiveGap: { what: '归档中有空洞。', guarantee: '归档完整' },
  },
  conditions: {
    'loss-target': () => '在写入晚于恢复目标时',
    'loss-end-of-log': () => '在写入未归档时',
    'loss-gap': () => '在归档缺少日志段时',
    'loss-snapshot': () => '在写入晚于所恢复的快照时',
    'loss-replica': () => '在提升异步复制的从节点时',
    'loss-other-timeline': () => '在沿另一条时间线恢复时',
    'loss-two-primaries': () => '在旧主节点继续接受写入时',
    'replica-promoted': () => '在提升从节点时',
    'not-recovered': () => '在没有恢复到删除之前的情况下',
    'late-target': () => '在备份或恢复目标不早于那次删除时',
    'unreachable-target': () => '在没有可用的备份，或恢复目标之前的日志不完整时',
    'removed-file': () => '在归档中有文件被删除之后',
    'unarchived-parent': () => '在时间线的分叉点位于未归档的日志段时',
    'no-archiving': () => '在 archive_mode 关闭时',
  },
  rules: titledTexts({
    'archive-before-recycle': `先归档再回收
      在归档节点确认之前，主节点会保留已关闭的日志段并不断重发。关闭此规则后，就相当于 archive_command 总是报告成功。`,
    'sync-archive': `归档文件要刷盘
      归档节点先把文件刷盘，再确认。关闭此规则后，断电会丢失主节点已经回收的日志段。`,
    'replay-backup-log': `重放备份期间的日志
      复制基础备份时各行仍在变化，所以恢复时要重放从备份开始到结束的日志。关闭此规则后，会直接使用复制出来的数据。`,
    'check-backup-chain': `检查备份链
      只有增量备份依赖的所有备份都在，才会恢复它。`,
    'stop-at-gap': `遇到空洞就停止
      重放到第一个缺失的日志段就结束。关闭此规则后，会从能找到的下一个日志段继续。`,
    'new-timeline': `开始新的时间线
      每次恢复后都在新的时间线上开始提供服务，新时间线的日志段在归档中有自己的名称。`,
  }),
  properties,
  notes,
  scenarios: scenarioTexts({
    'point-in-time': `时间点恢复
      客户端删除了所有行。运维人员恢复备份，并把日志重放到删除前的一刻。`,
    'replica-is-not-a-backup': `从节点不是备份
      主节点误删 10 ms 后，从节点也应用了这次删除，所以故障切换什么也找不回来。`,
    'inclusive-target': `恢复到指定的事务 ID
      运维人员在备用节点上恢复，把误删数据的事务指定为恢复目标。而默认情况下，目标本身也会重放。`,
    'unarchived-log': `灾难导致当前日志段丢失
      两个数据库节点都损毁了。归档中只有已关闭的日志段。`,
    'archive-gap': `归档中的空洞
      缺了一个日志段。恢复到那里就结束了，节点照常提供服务，没有任何警告。`,
    'broken-chain': `断裂的增量备份链
      增量备份很小，但每一个都依赖之前的所有备份。`,
    'delayed-replica': `延迟从节点
      从节点晚一秒应用每次写入，所以还保留着被删掉的行。但直接提升就会应用这次删除。`,
    'snapshot-loop': `循环恢复快照
      一个定时任务每秒创建一次快照，随后又恢复它。每次恢复都会抹掉其间的写入。`,
    'fuzzy-backup': `缺少日志的备份
      复制期间各行仍在变化。没有配套的日志，备份中就是一个从未存在过的状态。`,
    'reused-timeline': `恢复后不开新时间线
      恢复后的节点覆盖了已归档的日志段，所以再次恢复时已回不到原来的历史。`,
  }),
  settings: {
    ...titledTexts({
      archive_mode: `archive_mode
      是否把已关闭的日志段复制到归档。PostgreSQL 默认为 off，此时归档中只有备份。`,
      archive_timeout: `archive_timeout
      当前日志段经过这段时间后就会关闭，以限制灾难中丢失的数据量。与 PostgreSQL 一样，0 表示不定时关闭。在 --set 和文件中，不带单位的数字表示秒。`,
      wal_segment_size: `wal_segment_size
      日志段达到多大就关闭。这里每条记录和每一行都按 1 MB 计算。`,
      recovery_target_action: `recovery_target_action
      节点到达恢复目标后做什么。pause 是 PostgreSQL 的默认值：节点只处理读请求，直到你提升它。没有恢复目标时，节点总是直接开始提供服务。`,
      recovery_min_apply_delay: `recovery_min_apply_delay
      事务提交后过多久，从节点才应用它。`,
      strictRecovery: `严格恢复
      如果归档的空洞之后还有日志段，或者没有备份在恢复目标之前结束，就拒绝提供服务。PostgreSQL 没有这项检查，所以默认关闭。`,
      unquoteNames: `去掉名称的引号
      是否像 PostgreSQL 那样，去掉还原点或备份名称两边的引号。旧版本保存的运行会把引号当作名称的一部分。`,
      copyTime: `复制 1 MB 的耗时
      把一行复制到备份中，或从备份中复制出 1 MB，需要多久。`,
      replayTime: `重放一条记录的耗时
      恢复时，重放每条日志记录需要多久。`,
    }),
    retryAfter: clientChinese.settings.retryAfter,
    rotateServers: clientChinese.settings.rotateServers,
    giveUpAfter: clientChinese.settings.giveUpAfter,
  },
  values: asTyped('pause', 'promote', 'MB'),
  timers: {
    'archive-timeout': 'archive_timeout',
    'archive-retry': '归档重试',
    'wal-retry': '流复制重试',
    'apply-delay': '应用延迟',
    'backup-step': '备份的下一步',
    'recovery-step': '恢复的下一步',
  },
  client: clientChinese,
  view: chineseView,
});
