import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { glossaryStrings } from '#ui/shared/glossary/strings/en.ts';

const label = (...forms: readonly string[]) => ({ forms, labelsOnly: forms });

export const table = translate<typeof glossaryStrings>('glossary', {
  title: '术语表',
  text: '这里汇总了界面上各个术语的定义。遇到带点状下划线的词，把鼠标移上去、轻点或用键盘选中，也能看到定义；按方向键可以切换到同一段的其他术语。在集群图、时间线、表头和性质栏中，同样可以把鼠标移到词上、轻点它，或用键盘选中它所在的元素。',
  otherWords: '← → 本段的其他术语',
  line: (word, meaning) => `${word}：${meaning}`,
  of: (protocol) => zh`${protocol} 术语`,
  ofLab: '实验室通用术语',
  lab: [
    {
      ...label('事件'),
      text: '运行中的一步：一条消息送达、一个定时器触发，或你执行了一个操作。两个事件之间不会有任何变化。',
    },
    {
      forms: ['性质'],
      text: '协议保证成立的条件，例如“每个任期最多一个 Leader”。每个事件之后，实验室都会检查所有性质。',
    },
    { ...label('规则'), text: '协议为兑现保证而采取的做法。你可以关闭某条规则，看看会违反哪条性质。' },
    { ...label('客户端'), text: '向节点发送命令并等待响应的程序。除了响应，它什么也看不到。' },
    {
      forms: ['线性一致性', '线性一致'],
      text: '系统表现得就像只有一个节点，一次执行一条命令，每条命令都在请求与响应之间的某一时刻执行。',
    },
    {
      forms: ['顺序一致性', '顺序一致'],
      text: '所有客户端看到的命令顺序都相同，而且这个顺序保留了各客户端自身的先后次序。读操作不一定能读到其他客户端的最新写入。',
    },
    { forms: ['最终一致性', '最终一致'], text: '写入和故障停止后，所有副本都会收敛。在此之前，可能读到旧值。' },
    { forms: ['往返'], text: '一次请求加上它的响应。依次进行的各次往返耗时相加，就是客户端等待的时间。' },
    {
      forms: ['两阶段提交'],
      text: '让一个事务跨多台服务器执行的协议。协调者收集各服务器的投票，只有全部赞成才提交。',
    },
    {
      forms: ['CAS', 'compare-and-set'],
      text: '比较并设置。这是一条原子命令，只有当前值仍等于客户端预期的值时才会修改：cas x old new。',
    },
    {
      forms: ['网络分区', '分区'],
      labelsOnly: ['分区'],
      text: '一种网络故障：节点都还在运行，但两侧的节点无法互相通信。',
    },
    { ...label('分支'), text: '同一次运行的另一种走向。回到较早的事件执行操作，会产生新的分支，原来的分支仍会保留。' },
    { forms: ['关键事件'], text: '重要的事件，例如选出 Leader 或做出决定。' },
    { ...label('磁盘上'), text: '节点已写入磁盘的状态。与内存中的状态不同，崩溃后也不会丢失。' },
    { ...label('内存中'), text: '节点只在运行期间持有的状态，崩溃后就会丢失。' },
  ],
  storage: [
    { forms: ['NAS', '网络附加存储'], text: '网络附加存储：把自己磁盘上的文件共享给其他机器的存储设备。' },
    { forms: ['DAS', '直连存储'], text: '直连存储：只属于一台机器、也只有这台机器能使用的磁盘。' },
    {
      forms: ['NFS', '网络文件系统'],
      text: '网络文件系统：让服务端的文件用起来像本地文件的协议。客户端会缓存文件，并在打开文件时检查有无变化。',
    },
    {
      forms: ['RAID'],
      text: '独立磁盘冗余阵列：把一台机器的多块磁盘当作一块使用，靠镜像或校验来容忍磁盘故障。RAID 不是备份。',
    },
    {
      forms: ['虚拟化', '虚拟机', 'hypervisor', '容器'],
      text: '在共用的硬件上运行多个虚拟机、容器或虚拟磁盘。看似独立的节点因此可能同时故障或同时停顿。',
    },
    {
      forms: ['压缩', 'Deflate', '哈夫曼编码', 'LZ77', 'LZ78', 'LZMA'],
      text: '对数据中的重复内容编码，从而用更少的字节存储，例如哈夫曼编码、LZ77、LZ78、Deflate 和 LZMA。对加密后的数据没有效果。',
    },
    {
      forms: ['加密', 'AES', 'RSA'],
      text: '让数据在没有密钥时无法读懂。AES 使用单个密钥，用于加密大量数据；RSA 则使用一对密钥。SHA-256 之类的哈希不是加密。',
    },
    {
      forms: ['HDFS', 'Hadoop 分布式文件系统', 'NameNode', 'DataNode'],
      text: 'Hadoop 的分布式文件系统。NameNode 保存元数据，分布在多个机架上的 DataNode 存放大文件的数据块。',
    },
    {
      forms: ['Ceph', 'CRUSH'],
      text: '支持对象、块设备和文件的存储系统。它的监控节点通过 Paxos 就集群映射达成一致，CRUSH 算法据此算出每个对象的位置。',
    },
    { forms: ['GlusterFS', 'Gluster'], text: '一种分布式文件系统，客户端对文件名做哈希，找到文件所在的节点。' },
    {
      forms: ['S3', 'Amazon S3', '对象存储'],
      text: 'Amazon 的对象存储。它按键保存完整的对象，写入成功之后再发起读取，一定能读到这次写入。',
    },
  ],
});
