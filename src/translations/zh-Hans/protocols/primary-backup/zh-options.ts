/** The settings, their values, the timers and the rules. A product's option is titled with its real name. */
import { asTyped, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';

const OPTION_TEXTS = {
  synchronous_commit:
    'PostgreSQL 提交时等待什么。off：不等待。local：等主节点刷盘。remote_write、on 和 remote_apply：还要分别等同步从节点收到、刷盘或应用。',
  synchronous_standby_names:
    '提交时等待哪些从节点。FIRST 1 (n2, n3) 等待列表中第一个已连接的，ANY 1 (n2, n3) 等待最快的。* 表示所有节点，留空表示异步复制。',
  wal_sender_timeout: '从节点多久没有响应，PostgreSQL 主节点就断开它。0 表示一直等待。',
  wal_receiver_timeout: '主节点多久没有响应，PostgreSQL 从节点就重新连接。0 表示一直等待。',
  wal_writer_delay: 'synchronous_commit = off 时，提交的数据在内存中停留多久才刷盘。',
  wal_keep_size: 'PostgreSQL 做检查点时，为落后的从节点保留多少日志。不带单位的数字表示 MB。',
  statement_timeout: 'PostgreSQL 中一条语句的执行时限。提交等待从节点确认时，不受这个时限约束。',
  rpl_semi_sync_master_enabled: 'MySQL 或 MariaDB 提交时，是否等待从节点收到该事务。',
  rpl_semi_sync_master_wait_point:
    'AFTER_SYNC（MySQL 的默认值）：写入在等待期间对其他客户端不可见。AFTER_COMMIT（MariaDB 的默认值）：等待期间就可见。',
  rpl_semi_sync_master_timeout: '提交等待多久后，主节点就退化为异步复制，直接确认这次提交。',
  rpl_semi_sync_master_wait_no_slave: 'ON：即使已连接的从节点不够，也要等到超时。OFF：立即退化为异步复制。',
  slave_net_timeout: '主节点多久没有响应，MySQL 或 MariaDB 从节点就重新连接。',
  read_only:
    'MySQL 和 MariaDB 的从节点是否拒绝写入。设为 OFF 时，发给从节点的写入只会留在该节点上。如果用“set”修改，它对主节点也生效。',
  rpl_semi_sync_master_wait_for_slave_count: 'MySQL 提交时等待几个从节点。MariaDB 总是等待一个。',
  'init-rpl-role': '设为 SLAVE 时，MariaDB 主节点重启后成为从节点，并删除尚未提交的写入。',
  w: '写入要到达多少个 MongoDB 节点（含主节点）才能确认，可以是数字或 majority。',
  j: '这些节点是否还必须把写入刷盘到 journal。w = majority 时总是要求刷盘，但不要求已应用。',
  wtimeout: 'MongoDB 的写入等待 w 个节点多久后返回错误。返回错误并不会撤销写入。0 表示一直等待。',
  readConcern:
    'MongoDB 的读请求返回什么。local：该节点的最新数据。majority：只返回多数派已有的数据。linearizable：主节点还要向多数派确认自己仍是主节点。',
  heartbeatIntervalMillis: 'MongoDB 主节点每隔多久联系一次其他节点。',
  electionTimeoutMillis: 'MongoDB 从节点多久联系不上主节点就发起选举，以及主节点多久联系不上多数派就退位。',
  'min-replicas-to-write': '已连接且有响应的从节点少于这个数量时，Redis 主节点拒绝写入。',
  'min-replicas-max-lag': 'Redis 从节点超过多久没有响应，就不再计入 min-replicas-to-write。',
  'repl-backlog-size': 'Redis 保留多少日志。从节点错过的日志超过这个量，就需要全量同步。',
  'repl-timeout': '连接上多久没有消息，Redis 主节点或从节点就关闭它。',
  'replica-serve-stale-data': 'Redis 从节点与主节点断开期间，是否仍处理读请求。',
  appendonly: 'Redis 是否把日志写入磁盘。如果不写，重启会丢失上次快照之后的所有数据。',
  appendfsync: 'Redis 何时把这份日志刷盘：每次回复之前、每秒一次，或者由操作系统决定。',
};

const options = Object.fromEntries(Object.entries(OPTION_TEXTS).map(([title, text]) => [title, { title, text }]));

export const settingsChinese = {
  ...options,
  ...titledTexts({
    preset: `系统
      节点的行为、选项和默认值以哪个真实系统为准。`,
    failover: `故障切换
      由谁来替换故障的主节点：运维人员（用“promote”）、监控节点（即最后一个节点，不保存数据），或者从节点自行选举。默认只有 MongoDB 使用选举。`,
    failoverTimeout: `故障切换超时
      主节点多久没有响应，监控节点或从节点就尝试替换它。`,
    fencing: `隔离旧主
      如何让已被替换的主节点停下来。none：只能靠运维人员。epoch：它得知有更新的 epoch 后退位。lease：此外，它与监控节点失去联系时也会停止服务。`,
    rejoin: `从节点分叉时
      从节点应用了主节点没有的写入时怎么办：停下来等运维人员修复、回滚这些写入、做全量同步，或者像 MySQL 那样保留它们并继续复制。`,
    strictRejoin: `严格限制重新加入
      开启时与真实产品一致：被替换的 PostgreSQL 主节点总是需要“rewind”，缺少旧日志时该操作会失败；已分叉的 MySQL 节点会保留多出的写入；MariaDB 每次启动复制都会删除中继日志。关闭时限制较宽松，与旧版本保存的运行一致。`,
    repointReplicas: `自动跟随新主节点
      开启：执行“promote”后，其他从节点改为跟随新主节点，就像有故障切换脚本一样。关闭：每个从节点都要单独执行“follow”命令。`,
    applyDelay: `从节点延迟
      从节点收到条目后，过多久才应用。`,
    diskLatency: `磁盘延迟
      一次刷盘需要多久。`,
    strictFsync: `严格刷盘
      开启：一次刷盘只涵盖它开始之前写入的内容，之后的写入要等下一次。关闭：之后的写入也一并涵盖，与旧版本保存的运行一致。`,
    logLimit: `日志上限
      主节点最多为落后的从节点保留多少条日志。`,
    cuts: `断链与丢包
      silence：与 TCP 一样，链路切断后连接仍保持到超时为止，丢失的消息会重传。reset：链路一切断或消息一丢失，连接就立即关闭。`,
    readFrom: `读取来源
      客户端把读请求发到哪里。从节点可能返回旧数据。`,
    readYourWrites: `读己之写
      从节点推迟处理读请求，直到到达该客户端写过或读过的所有内容的日志位置。日志已分叉的从节点可能到达该位置，却没有这些写入。如果运维人员放弃了那个 epoch，就只有主节点会响应。`,
    retryAfter: `客户端重试间隔
      客户端等待多久后重试读请求，或者向其他节点询问谁是主节点。每次超时后，等待时间加倍。客户端从不重试写入。`,
  }),
  giveUpAfter: { ...clientChinese.settings.giveUpAfter, text: '一个操作等待多久仍没有结果，客户端就放弃。' },
};

export const valuesChinese = {
  ...asTyped('default', 'operator', 'monitor', 'election', 'none', 'epoch', 'lease'),
  ...asTyped('stop', 'rollback', 'full-copy', 'continue', 'silence', 'reset', 'primary', 'replica', 's'),
  ...asTyped('off', 'local', 'remote_write', 'on', 'remote_apply', 'ON', 'OFF', 'AFTER_SYNC', 'AFTER_COMMIT'),
  ...asTyped('MASTER', 'SLAVE', 'majority', 'linearizable', 'yes', 'no', 'always', 'everysec'),
  entries: '条',
};

export const timersChinese = {
  heartbeat: '心跳',
  fsync: '刷盘',
  apply: '从节点延迟',
  wait: '复制超时',
  election: '故障切换超时',
  votes: '等待更多选票',
};

export const rulesChinese = titledTexts({
  'wait-for-replicas': `等待从节点
    写入到达规定数量的从节点后，主节点才确认它。关闭此规则后，同步复制会像异步复制一样丢失写入。`,
  'sync-before-ack': `先刷盘再确认
    从节点完成刷盘后，才报告条目已刷盘。关闭此规则后，断电可能抹掉从节点确认过的写入。`,
  'hide-until-acknowledged': `隐藏等待中的写入
    在提供这项保证的系统中，写入在等待从节点期间对其他客户端不可见。关闭此规则后，其他客户端读到的值可能随后在故障切换中丢失。`,
  'check-divergence': `检查是否分叉
    从节点以自己与主节点共有的最后一个条目为起点继续复制。关闭此规则后，它会接着自己的最后一个条目复制，留下主节点从未有过的写入。`,
  'snapshot-with-position': `给快照标明位置
    全量同步会准确标明快照包含哪些条目。关闭此规则后，从节点会把某些条目应用两次。`,
  'promote-most-advanced': `提升日志最新的从节点
    自动故障切换会选择日志最新的节点。关闭此规则后，会选择最先投票的节点，而它可能缺少已确认的写入。`,
  'failover-quorum': `询问足够多的从节点
    如果写入要等待 n 个从节点中的 k 个，自动故障切换就需要知道其中 n − k + 1 个的日志位置。关闭此规则后，可能漏掉唯一存有某次写入的从节点。`,
  'reject-old-epoch': `拒绝旧主节点
    从节点在故障切换中投票后，就不再跟随旧主节点。关闭此规则后，旧主节点的写入仍能得到从节点的确认。`,
  'apply-before-promotion': `先应用再提升
    从节点先应用完收到的所有条目，再成为主节点。关闭此规则后，它会丢掉自己确认过的写入。`,
});

export const differencesChinese = [
  '提升之后，其他从节点和客户端会自行切换到新主节点。在 PostgreSQL、MySQL、MariaDB 和 Redis 中，这要靠脚本或其他工具完成。设置 `repointReplicas=false` 后，可以手动逐个切换从节点。',
  '监控节点只是单个通用节点，并不是 Sentinel、Patroni 或 Orchestrator 的模型。',
  '传输全量数据并不比传输普通消息更耗时。Redis 默认会先等待 5 s 再开始全量同步。字节数按实验室的条目和快照计算，而不是按真实的格式。',
  '一次写入就是一条命令，没有事务。如果某个键上已有写入在等待，对这个键的新写入也会等待，但它已经进入日志；而行锁会把它挡在日志之外。',
  '集群永远无法满足的设置会直接报错。真实系统则会接受：PostgreSQL 忽略未知的从节点名称，要求的个数过多时会一直等待；Redis 拒绝所有写入；MongoDB 应用写入并报告 `UnsatisfiableWriteConcern`。',
  '从节点只跟随主节点。在真实系统中，它还可以跟随另一个从节点，所以主节点降级后，它的从节点仍会继续收到数据。',
  '修改 `synchronous_standby_names` 会立即放行等待中的提交，而 PostgreSQL 要等到从节点下一次汇报。暂停了刷盘的从节点仍会继续接收日志。',
  '这里的 PostgreSQL 没有复制槽和 WAL 归档，清理日志时按字节计算，而不是按 16 MB 的日志段。取消等待产生的警告显示在说明中，而不在结果中。',
  'MySQL 和 MariaDB 的行为总是相当于 `sync_binlog = 1`，尽管 MariaDB 的默认值是 0。半同步复制默认是关闭的，这里的预设开启了它。',
  'MySQL 和 MariaDB 使用 GTID 和基于行的复制。直接发给从节点的写入不等待半同步确认。存有游离写入的节点提升后，只把仍有差异的行传给其他节点，而真实的节点会传递每个事务。',
  '计划内切换的目标节点如果恰好在交接时故障，那么直到下一次故障切换都没有主节点；真实的 Redis 会收回主节点身份。MongoDB 节点关闭时没有静默期。',
  'MongoDB 没有仲裁节点、优先级、链式复制、可重试写入和 `w: 0`。日志最新的投票节点直接成为主节点，而真实系统中的胜选者会先从它那里拉取缺少的条目。`promote` 会跳过预选（dry run），所以即使无法当选，也会开始新的 epoch。',
  'Redis 只在 `save`、`shutdown` 或全量同步时生成快照，复制积压缓冲区不会过期，节点重启后仍记得自己的角色，就像执行过 `CONFIG REWRITE` 一样。',
  '为了节省内存，主节点会丢弃所有从节点都已有的旧条目，并且最多保留 `logLimit` 条日志。',
];
