import type { Translated } from '#model/translation.ts';
import type { proxySettingsEnglish, proxyValuesEnglish } from '#protocols/shared/proxy/strings/en-settings.ts';
import { asTyped, titledTexts } from '#translations/texts.ts';

export const proxySettingsChinese = titledTexts({
  product: `模拟的产品
    负载均衡器按哪个产品的规则来选择节点、统计失败和重试。各项默认值也由它决定。`,
  algorithm: `算法
    负载均衡器如何为请求选择节点。`,
  weights: `权重
    每个节点一个权重，例如 5, 1, 1。未指定的节点权重为 1。`,
  serverOptions: `单个节点的选项
    为个别节点单独设置，例如：s1 name=web1 maxConnections=10; s3 backup。`,
  hashKey: `哈希键
    对什么内容做哈希，用 nginx 的变量表示，例如 $request_uri 或 $remote_addr。`,
  hashFunction: `哈希函数
    HAProxy 的 hash-type 中指定的函数。`,
  hashAvalanche: `哈希雪崩
    把哈希值的各个位再打散一次，对应 HAProxy 的 hash-type 中的 avalanche。`,
  hashBalanceFactor: `负载上限
    哈希环上单个节点的负载上限，以相对于平均负载的比例表示（hash-balance-factor）。0 表示不限。`,
  choices: `候选节点数
    随机抽取多少个节点来比较。`,
  decay: `延迟衰减时间
    在峰值 EWMA 中，一次慢响应的影响要多久才消退。`,
  allBackups: `使用全部备用节点
    关闭时，HAProxy 只使用第一个可用的备用节点（option allbackups）。`,
  sticky: `会话保持
    通过 Cookie 或源地址把用户绑定到一个节点。如果按目标地址绑定，所有用户都会留在同一个节点上，直到它发生故障（stick on dst）。`,
  mode: `模式
    在 TCP 模式下（stream、mode tcp），负载均衡器只能发现并重试建立连接时的失败，不支持 Cookie，也不复用连接。`,
  keepAlive: `复用连接
    关闭时，每次尝试都要先建立连接，所以节点没有反应时，触发的是连接超时而不是响应超时。nginx 从 1.29.7 版起默认复用连接。`,
  idleConnections: `空闲连接数
    所有节点合计保留多少个空闲连接（keepalive）。每个连接同一时刻只承载一个请求。0 表示不限。`,
  abortOnClose: `丢弃已放弃的请求
    客户端不再等待时，HAProxy 就丢弃该请求（option abortonclose）。`,
  maxConnections: `每个节点的连接上限
    未完成请求数的上限（max_conns、maxconn）。超出的请求，nginx 会拒绝，其他产品则让它们排队。0 表示不限。`,
  maxQueue: `每个节点的队列长度
    负载均衡器中最多可以有多少个请求排队等待某个特定节点（maxqueue）。0 表示不限。`,
  connectTimeout: `连接超时
    负载均衡器等待连接建立的最长时间（proxy_connect_timeout、timeout connect）。0 表示不限。`,
  responseTimeout: `响应超时
    负载均衡器等待响应的最长时间（proxy_read_timeout、timeout server）。0 表示不限。`,
  queueTimeout: `排队超时
    请求等待空闲连接的最长时间（timeout queue）。0 表示不限。`,
  tries: `尝试次数
    每个请求最多尝试几次，包括第一次。0 表示每个节点各试一次。`,
  retryOn: `重试条件
    可任意组合 connect-error、connect-timeout、reset、timeout 和 503 等状态码（proxy_next_upstream、retry-on）。`,
  retryNonIdempotent: `重试 POST 请求
    即使节点可能已经执行过这些请求，也照样重试。`,
  retryTimeout: `重试时限
    超过这个时间就不再发起重试（proxy_next_upstream_timeout）。0 表示不限。`,
  redispatch: `重新分配
    HAProxy 何时换一个节点重试：0 表示不换，N 表示每 N 次重试换一次，-1 相当于不带参数的 option redispatch。`,
  maxFails: `摘除前的失败次数
    用于被动健康检查：在 nginx 中是 max_fails，否则是触发熔断所需的连续失败次数。0 表示关闭。`,
  failTimeout: `摘除时长
    节点被摘除后暂停使用的时长（fail_timeout）。使用熔断器时，每次试探失败都会让这个时间翻倍，最多到 8 倍。`,
  check: `主动健康检查
    负载均衡器定期探测每个节点。开源版 nginx 不支持此功能。`,
  checkKind: `检查方式
    连接检查只要端口开着就能通过。HTTP 检查则需要收到成功的响应（option httpchk）。`,
  checkInterval: `检查间隔
    从一次检查结束到下一次检查开始的时间（inter）。`,
  checkTimeout: `检查超时
    单次检查的最长耗时。在 HAProxy 中，从检查的连接建立后开始计时（timeout check）。0 表示与检查间隔相同。`,
  rise: `上线所需检查次数
    连续通过多少次检查后，重新使用该节点（rise）。`,
  fall: `下线所需检查次数
    连续多少次检查失败后，把节点标记为下线（fall）。`,
  slowStart: `慢启动
    节点恢复后，权重要多久才增长到设定值。0 表示关闭。`,
  balancerQueueLimit: `负载均衡器队列上限
    负载均衡器中最多可以有多少个请求排队等待空闲连接。0 表示不限。`,
  retryBackoff: `负载均衡器退避时间
    负载均衡器第一次重试前随机等待的最长时间。每重试一次就翻倍，最多到 8 倍。`,
  retryBudget: `负载均衡器重试预算
    负载均衡器的重试和对冲请求最多可占其请求数的比例。0 表示不设预算。`,
  hedgeAfter: `对冲等待时间
    GET 请求超过这个时间仍没有响应，就再发给另一个节点。0 表示关闭。`,
  loadReportInterval: `负载报告间隔
    负载均衡器每隔多久向节点查询一次负载。设为 0 时不查询，而是统计自己发出的请求中有多少尚未完成。`,
  simplified: `简化规则
    早期版本保存的运行使用这些规则：空闲连接永远用不完，检查超时包含建立连接的时间，队列满了也不会把会话转到别的节点。`,
}) satisfies Translated<typeof proxySettingsEnglish>;

export const proxyValuesChinese = {
  ...asTyped('nginx', 'sdbm', 'djb2', 'wt6', 'crc32'),
  generic: '通用',
  hash: '哈希',
  first: '首个可用',
  random: '随机',
  none: '无',
  cookie: 'Cookie',
  connect: '连接',
  default: '默认',
  on: '开启',
  off: '关闭',
  haproxy: 'HAProxy',
  'round-robin': '轮询',
  'least-connections': '最少连接',
  'source-hash': '源地址哈希',
  'consistent-hash': '一致性哈希',
  'static-round-robin': '静态轮询',
  'two-choices': '随机二选一',
  'peak-ewma': '峰值 EWMA',
  source: '源地址',
  destination: '目标地址',
  http: 'HTTP',
  tcp: 'TCP',
} satisfies Translated<typeof proxyValuesEnglish>;
