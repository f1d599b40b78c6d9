import type { clusterStrings } from '#app/play/cluster/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const either = (sites: readonly string[]): string =>
  sites.length < 2 ? sites.join() : zh`${sites.slice(0, -1).join('、')} 或 ${sites.at(-1)!}`;

export const table = translate<typeof clusterStrings>('own-cluster', {
  title: '你自己的集群',
  readyLayouts: '现成的布局',
  layouts: {
    threeRegions: '三个地域',
    threeZones: '三个可用区',
    twoCentres: '两个数据中心',
    tieBreaker: '两个中心加仲裁',
    oneSite: '单个站点',
  },
  noSites: '不分站点',
  sites: '站点及其节点，每行一个站点',
  siteHint: '每行以站点名和冒号开头，例如“Dublin: dub-1 dub-2”。',
  spareHint: '括号里的是备用节点：添加之后才会成为集群成员。',
  roundTrips: '往返时间（ms），即 ping 显示的时间',
  client: (id) => zh`客户端 ${id}`,
  noClient: '无',
  survive: '它能承受哪些故障？',
  timing: '超时',
  timings: {
    kept: '保持不变',
    lab: '随距离调整',
    etcd: '同 etcd',
    zookeeper: '同 ZooKeeper',
  },
  loss: {
    majority: (vital) =>
      vital.length === 0 ? '失去任何一个站点后，仍有多数派。' : zh`失去 ${either(vital)} 后，就没有多数派了。`,
    coordinator: (vital) =>
      vital.length === 0
        ? '事务需要存有它的键的所有站点。'
        : zh`协调者在 ${either(vital)}，失去该站点后事务无法开始。事务还需要存有它的键的所有站点。`,
    copies: (vital, quorum) =>
      vital.length === 0
        ? '失去任何一个站点后，每个键剩余的副本仍够 Quorum。'
        : zh`失去 ${either(vital)} 后，有的键可能凑不够 Quorum 所需的 ${quorum} 个副本。`,
  },
  problems: {
    noServers: '请至少写出一个非备用节点',
    tooManyServers: (most) => `实验室最多运行 ${most} 个节点`,
    tooManySites: (most) => `实验室最多运行 ${most} 个站点`,
    noSite: (line) => zh`请在“${line}”这一行的开头写上站点名和冒号，例如“Dublin: dub-1”`,
    repeated: (name) => zh`“${name}”出现了两次，请给每个站点和节点起不同的名字`,
    clientName: (name) => zh`“${name}”是客户端的名字，请换一个`,
    emptySite: (site) => zh`请在冒号后列出 ${site} 的节点，或把一个客户端放在那里`,
    noSpares: '此协议不能在运行中添加节点，因此没有备用节点，请去掉括号',
    noDistance: '请填写往返时间',
    badDistance: (most) => `请填写不超过 ${most} 的数字`,
  },
  repeatsSteps: '运行将在这个集群上重新开始，并重复你已做过的操作。',
  submit: '运行',
});
