import { translate } from '#model/translation.ts';
import type { toolsStrings } from '#ui/pages/tools/strings/en.ts';

export const table = translate<typeof toolsStrings>('tools', {
  text: '试验设计方案，检查你自己的系统，或测试各个协议。你打开的文件只会留在浏览器中。',
  sections: { design: '试验设计方案', own: '检查你自己的系统', protocols: '测试协议', run: '使用当前运行' },
  pages: {
    placement: '增删节点，看看哪些键会迁移。',
    store: '设计带分片和副本的存储系统，用 1,000 个用户施压，再让节点崩溃。',
    history: '检查 Jepsen、Porcupine 或 Elle 的操作历史是否线性一致或可串行化；如果不是，找出原因。',
    trace: '把节点日志，或 etcd、TLC、Apalache、Quint 的轨迹，显示为由事件和消息组成的时间线。',
    load: '压测你的 nginx 或 HAProxy 配置，让某个节点变慢，观察吞吐量和延迟。',
    pipeline: '拖入一个文件的两个版本，看看去重、压缩和纠删码如何改变它的大小。',
    'command-line': '在终端或 CI 中运行同样的检查，并在故障下测试你自己的程序。',
    violations: '对协议运行模型检查或随机测试，并重放找到的反例。',
    safeguards: '了解协议的每条规则保护什么，看看少了它会如何出错。',
    replication: '看看在相同的故障下，PostgreSQL、MySQL、MongoDB、Redis 和 Raft 各会丢失什么。',
    locks: '看看各个锁服务如何应对相同的崩溃、暂停和网络分区。',
  },
  dialogs: {
    compare: { title: '选择对比对象…', text: '并排播放两次运行：对比某条规则开启与关闭，或对比相同故障下的两个协议。' },
    exercise: { title: '创建练习', text: '把当前运行做成一道题或一项任务，再用链接分享。' },
  },
  commandLine: {
    text: '本站的软件包也可以用作命令行工具和库，需要 Node 26 或更高版本。',
    reference: '全部命令和参数',
    uses: [
      {
        title: '安装',
        text: '克隆仓库并在其中构建软件包，再安装到你的项目中。',
        commands: ['npm pack', 'npm install ./consensus-lab-*.tgz', 'npx consensus-lab help'],
      },
      {
        title: '接入你自己的程序',
        text: '程序可以用任何语言编写，只要能读写 Maelstrom 的 JSON 消息。你可以实时观察，也可以在随机故障下测试。',
        commands: [
          'npx consensus-lab attach -w broadcast ./my-node',
          'npx consensus-lab attach -w broadcast --test --runs 20 ./my-node',
        ],
      },
      {
        title: '检查操作历史或读取日志',
        text: 'CI 任务可以根据退出码判断操作历史是否一致。',
        commands: ['npx consensus-lab check history.edn', 'npx consensus-lab trace server.log'],
      },
      {
        title: '运行和测试协议',
        text: '输出反例时会附带一个链接，可以在本站重放。',
        commands: [
          'npx consensus-lab run raft',
          'npx consensus-lab explore raft --off vote-once',
          'npx consensus-lab fuzz raft --off vote-once',
        ],
      },
      {
        title: '测量负载下的表现',
        text: '测试你的负载均衡器配置，或完整存储系统的设计。加上 --expect 后，未达到目标就会让 CI 任务失败。',
        commands: [
          'npx consensus-lab balance nginx.conf --rate 200/s --for 30s',
          'npx consensus-lab store --users 1000 --think 1s --for 60s --expect wrongAnswers=0',
        ],
      },
      {
        title: '测量去重效果',
        text: '看看你的文件在去重存储中会占用多少字节。文件大小不限，而且只会读取，不会修改。',
        commands: ['npx consensus-lab dedup monday.tar tuesday.tar'],
      },
    ],
  },
});
