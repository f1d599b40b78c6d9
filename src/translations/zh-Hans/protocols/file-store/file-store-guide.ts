import { translate } from '#model/translation.ts';
import type { fileStoreGuideStrings } from '#protocols/file-store/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof fileStoreGuideStrings>('fileStoreGuide', {
  'upload-and-read': {
    stops: {
      splits: 'c1 把文件 v1 切成 5 个数据块，再把它们的哈希值发给元数据 Leader m1。',
      planned: '这 5 个哈希值都是新的。m1 为每个数据块选出 3 个节点，每个机架一个。',
      sends: 'c1 把数据块直接发给这些节点。数据块以哈希值的开头几位命名。',
      stored: '所有副本都已落盘。直到这时，c1 才请求 m1 提交文件。',
      committed: 'm1 已提交 v1，记录的是一份数据块列表。因为有 3 个副本，2,000 字节的文件占用了 6,000 字节磁盘空间。',
      located: '为了读取 v1，c1 向 m1 查到了数据块的位置，然后每块各取一个副本。',
      read: 'c1 把数据块拼起来，得到了原文件，一个字节都不差。',
    },
    tasks: {
      destroyTwo: {
        ask: 's1、s3 保存着同样的 3 个数据块。销毁这两个节点，再读一次文件。',
        button: '销毁后读取',
        stops: { timedOut: 's1 没有响应，于是 c1 改读其他副本。', read: 's5 上还有这些数据块，c1 读到了完整的文件。' },
      },
    },
    saw: ['元数据节点知道数据块在哪里，但文件内容从不经过它们。'],
    next: { insertedByte: '插入一个字节', erasureCoding: '纠删码', pipeline: '用自己的文件试试' },
  },
  'inserted-byte': {
    question: {
      ask: '在 v1 的偏移量 100 处插入一个字节，就得到 v2。c1 需要发送 v2 的几个数据块？',
      options: { one: '1 个', half: '大约一半', all: '全部 8 个' },
      rightWith: {
        one: '采用内容定义分块时，只有包含新字节的那个数据块会变。',
        half: '如果把字节插在文件中间，前面的 4 个数据块就保持不变。',
      },
    },
    stops: {
      firstVersion: 'v1 每 256 字节切一次，共切成 8 个数据块。系统不会要求上传已有的数据块。',
      planned: '新字节让后面的内容整体后移，所以每个数据块的内容都变了，哈希值也是新的。',
      stored: '只多了一个字节，却耗费了 6,003 字节的流量和磁盘空间。两个版本没有共用任何数据。',
    },
    tasks: {
      contentDefined: {
        ask: '再运行一次，不按固定的偏移量切分，改在数据呈现特定模式的位置切分。',
        button: '改用内容定义分块',
        stops: {
          firstVersion: '现在 v1 有 5 个大小不一的数据块。',
          planned: '边界随着数据一起移动了。v2 只有第一个数据块是新的。',
          stored: 'c1 只发送了 771 字节，而不是 6,003 字节。其余 4 个数据块由两个版本共用。',
        },
      },
    },
    saw: ['插入数据后，定长分块会让其后的所有数据块都改变，而内容定义分块通常只改变一块。'],
    next: { pipeline: '自己动手改文件', collision: '哈希碰撞的后果' },
  },
  'md5-collision': {
    question: {
      ask: '文本 b 与 a 差一个字母，MD5 却相同。c1 会发送 b 的内容吗？',
      options: { own: '会', other: '不会' },
      rightWith: { own: '采用 SHA-256 时，两者的哈希值不同，所以系统会要求上传 b。' },
    },
    stops: {
      firstText: '这个系统用 MD5 标识数据块。它已经把短文本 a 存成了一个数据块。',
      deduplicated: 'm1 已经有这个哈希值，于是告诉 c1 无需发送。它从不比较实际内容。',
      acknowledged: '上传得到了确认，但没有哪块磁盘上存有 b 的文本。',
      wrongRead: 'c1 读取 b，得到的却是 a 的文本。校验和是对的，所以没有任何报错。',
    },
    tasks: {
      strongHash: {
        ask: '换一种尚未发现碰撞的哈希算法，再运行一次。',
        button: '改用 SHA-256',
        stops: { sent: '两段文本的哈希值不同，所以 c1 也发送了 b。', read: 'c1 读到的正是自己上传的文本。' },
      },
    },
    saw: ['去重完全信任哈希值。谁能构造碰撞，谁就能让别人读取某个文件时拿到另一个文件的内容。'],
    next: { pipeline: '查看这两段文本', garbage: '垃圾回收' },
  },
  'garbage-collection': {
    stops: {
      stored: 'c1 已保存 v1。本次运行中，垃圾回收不考虑未完成的上传。',
      nothingToSend: 'c2 把同样的内容上传为 v2。系统中已有全部数据块，c2 一块也不用发。',
      paused: 'c2 还没提交 v2 就卡住了。到目前为止，只有 v1 引用这些数据块。',
      deleted: 'c1 删除 v1，每个数据块的引用计数都降到了 0。',
      collected: '垃圾回收器清除了这些数据块，各节点也删除了相应的副本。',
      acknowledged: 'c2 继续运行并提交 v2。上传得到了确认，但其中列出的数据块已不存在。',
      unreadable: 'v2 无法读取。没有任何节点发生故障，文件却丢了。',
    },
    tasks: {
      protect: {
        ...SWITCH_RULE_ON,
        ask: '再运行一次，在上传结束之前一直为它预留数据块。',
        stops: {
          deleted: 'v1 同样被删除了，但 c2 的上传已预留这些数据块。',
          read: '垃圾回收器没有动这些数据块，v2 可以完好地读出。',
        },
      },
    },
    saw: ['系统如果允许客户端跳过某个数据块，就必须把这个数据块保留到上传结束。'],
    next: { leaderCrash: 'Leader 在上传时崩溃' },
  },
  'rack-failure': {
    stops: {
      stored: 'v1 的每个数据块都有 3 个副本，分别位于不同的机架。',
      rackFails: '机架 1 断电。3 个节点同时宕机，但每个数据块只损失一个副本。',
      read: 'c1 没有收到机架 1 的响应，于是从其他机架读出了 v1。',
      dead: '这 3 个节点已错过 3 次心跳。m1 判定它们失效，并为新副本选好位置。',
      repairing: '选中的节点从幸存的副本拉取数据块，不需要客户端参与。',
      repaired: '每个数据块在运行中的节点上又有了 3 个副本。',
    },
    tasks: {
      ignoreRacks: {
        ask: '再运行一次，放置副本时不考虑机架。',
        button: '不考虑机架',
        stops: {
          stored: '每个数据块仍然存放在 3 个节点上，但这 3 个节点现在位于同一个机架。',
          unreadable: '有 2 个数据块只存放在机架 1，所以该机架恢复之前，v1 无法读取。',
        },
      },
    },
    saw: ['多副本要起到保护作用，前提是它们不会同时发生故障。'],
    next: { erasureCoding: '纠删码', repairTraffic: '修复的代价' },
  },
  'erasure-coding': {
    question: {
      ask: 's1、s5、s8 保存着一半的数据片段。销毁它们之后，读取会得到什么？',
      options: { whole: '完整的文件', gaps: '半个文件', error: '报错' },
      rightWith: { error: '如果同时再销毁第 4 个节点，就只剩 5 个片段，读取会失败。' },
    },
    stops: {
      encoded: 'c1 把每个数据块切成 6 个数据片段，再算出 3 个校验片段。每个节点各存一个。',
      stored: '2,000 字节的文件占用 3,006 字节磁盘空间，是三副本的一半。',
      threeDestroyed: '每个数据块的片段 1、5、6 都永久丢失了。c1 尝试读取文件。',
      decoded: 'c1 用其余 6 个片段算出了缺失的片段，得到了完整的文件。',
      fourth: '由于没有备用节点，一直无法修复。现在第 4 个节点也被销毁了。',
      unreadable: '5 个片段不足以解码数据块，文件丢失了。',
    },
    tasks: {
      replace: {
        ask: '再运行一次，赶在第 4 个节点被销毁之前，换掉那 3 个节点。',
        button: '及时更换节点',
        stops: {
          rebuilt: '换上的节点以空磁盘启动，再用其余 6 个片段重建自己的片段。',
          read: '这一次，第 4 个故障发生后还剩 8 个片段，文件可以完好地读出。',
        },
      },
    },
    saw: [
      '采用 6+3 时，用 9 个片段中的任意 6 个就能还原数据块。',
      '与三副本相比，它能多容忍一个故障，却只占一半空间。',
    ],
    next: { repairTraffic: '修复的代价', pipeline: '用自己的文件试试' },
  },
  'repair-traffic': {
    stops: {
      destroyed: 'v1 以 6+3 纠删码保存。s1 被销毁，上面的 4 个片段随之丢失，共 241 字节。',
      dead: 'm1 判定 s1 失效，把它的片段分配给同一机架的其他节点。',
      reading: '丢失的片段没有副本。节点要读取另外 6 个片段，才能把它算出来。',
      repaired: '重建 241 字节用了 1,446 字节的流量，是丢失数据量的 6 倍。',
    },
    tasks: {
      copies: {
        ask: '把纠删码换成三副本，再运行一次。',
        button: '改用三副本',
        stops: { repaired: '丢失的每个字节只需读取一次。代价是文件占用的磁盘空间翻了一倍。' },
      },
    },
    saw: ['纠删码节省磁盘空间，但每修复一个字节，都要耗费更多网络流量。'],
    next: { corruption: '损坏的副本扩散开来' },
  },
  'silent-corruption': {
    question: {
      ask: '接下来 s3 会被销毁，系统会补上它的副本。之后 c1 会读到什么？',
      options: { right: '“100 euros”', wrong: '“200 euros”', error: '报错' },
      rightWith: { right: '有了校验和，s1 就能发现损坏，两个副本都会用 s5 上的完好副本修复。' },
    },
    stops: {
      stored: '一张写着“100 euros”的便条在 s1、s3、s5 上各有一个副本。这个系统不检查校验和。',
      corrupted: 's1 上有一个字节悄悄变了，它的副本现在写着“200 euros”。',
      destroyed: 's3 被销毁。还剩 2 个副本，系统无从判断哪个是对的。',
      spread: 's4 从 s1 复制出了新副本。现在 3 个副本中有 2 个是错的。',
      wrongRead: 'c1 读到“200 euros”。即使让 3 个副本投票，结果也是如此。',
    },
    tasks: {
      checksums: {
        ...SWITCH_RULE_ON,
        ask: '再运行一次，让节点每次读取副本时都检查校验和。',
        stops: {
          detected: 's1 在定期巡检时发现自己的副本与校验和不符，于是不再对外提供这个副本。',
          read: '两个副本都已用 s5 上的完好副本重建，c1 读到“100 euros”。',
        },
      },
    },
    saw: ['副本能防止数据丢失。但要知道哪个副本是对的，还得靠校验和。'],
    next: { rackFailure: '机架故障' },
  },
  'leader-crash': {
    question: {
      ask: '数据块已经落盘，但文件还没有提交。这次上传会怎样？',
      options: { completes: '从中断处继续', startsOver: '从头再来', fails: '失败' },
    },
    stops: {
      planned: 'm1 已把这次上传的计划写入 Raft 日志，c1 开始发送数据块。',
      crashed: 'm1 崩溃了。c1 并不知情，仍然请求它提交文件。',
      elected: 'm2 当选。它有同样的日志，所以知道这次上传及其数据块。',
      committed: 'c1 超时后把提交请求发给了 m2，不需要重发任何数据块。',
    },
    tasks: {
      secondCrash: {
        ask: '让 m2 也崩溃，然后读取文件。',
        button: '让 m2 崩溃并读取',
        stops: { stuck: '所有数据块都完好，但元数据节点凑不齐多数派，c1 就找不到这些数据块。' },
      },
    },
    saw: ['元数据很小，但每个操作都离不开它，所以要用共识协议来复制。'],
    next: { raft: 'Raft 如何更换 Leader', rackFailure: '机架故障' },
  },
});
