import { formatNumber } from '#base/english.ts';
import type { verifyStrings } from '#checks/verify/strings/en.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { CHINESE, list, zh } from '#translations/zh-Hans/zh-text.ts';

const oneOf = (known: readonly string[]): string =>
  known.length === 0 ? '也没有其他可用的' : `可用的有：${list(known)}`;

export const table = translate<typeof verifyStrings>('verify', {
  randomRuns: (count) => zh`${count} 次随机运行`,
  searches: { crashes: '场景中的崩溃点', races: '相互重叠的请求', model: '模型检查' },
  neverDue: (names) =>
    `此场景没有检查 ${names.join('、')}，因为故障一直存在，或运行结束得太早。如果允许节点一直宕机，请设置 maxDown。`,
  doubts: {
    idle: (line, why, isInEveryRun) =>
      `“${line}”${isInEveryRun ? '' : '在部分运行中'}未生效：${explainRefusal(why, CHINESE)}。`,
    unreached: (lines, until) => `运行在 ${until} ms 结束，尚未执行到“${lines.join('; ')}”。`,
    outOfReach: (line, client, server) =>
      `执行“${line}”时，${client} 到 ${server} 的链路已切断，因此可能由其他节点回复。要发给 ${server}，请在该行之前加上“mend ${client}-${server}”。`,
    notSplit: (line, part) => `“${line}”被当作一个操作，因为“${part}”不是有效的计划行。`,
    unknownName: (condition) => `条件“${condition}”永远不会成立，请检查其中的名称和数量。`,
    trueAtStart: (goal) =>
      `目标“${goal}”在开始时就已成立，因此没有检查任何内容。请加上必须发生的事，例如“and c1.1 = ok”。`,
  },
  tear: (node, millis, call) => `在 ${millis} ms，${node} 刚执行完 ${call} 就崩溃了。`,
  hiddenState: {
    title: '所有状态都在 node.state 中',
    hint: '每一步之前，顶层变量都会重置。节点需要记住的内容都要放在 node.state 中。',
  },
  coverage: {
    onlyPassed: '在通过的测试中：',
    crashPoints: (tried, all) => `尝试了 ${all} 个崩溃点中的 ${tried} 个。`,
    races: (count) => `进行了 ${count} 次请求相互重叠的运行。`,
    model: (states, complete, all) => `模型检查完成了 ${all} 次有界搜索中的 ${complete} 次（状态数：${states}）。`,
    onlyWithAllUp: (names) => `只在所有节点都运行时检查过：${names.join('、')}（永久崩溃需要 maxDown）。`,
    noRequests: '客户端没有发送请求。',
    requests: (succeeded, sent) => `${formatNumber(sent)} 个请求中有 ${formatNumber(succeeded)} 个成功。`,
    checked: (names) => `已检查：${names.join('、')}。`,
    notExercised: (names) => `从未触发检查：${names.join('、')}。`,
    notDeclared: (names) => `未检查：${names.join('、')}。`,
    needs: (property, field) => zh`${property}（需要 ${field}）`,
    handlersNotRun: (names) => `从未运行的处理函数：${names.join('、')}。`,
  },
  failures: {
    goal: (goal) => `本次运行没有达成目标：${goal}`,
    deviates: '有节点没有遵守图 2 的规则。',
    wrongResult: (client, command, result) => zh`${client} 的请求“${command}”返回了 ${result}。`,
    notViolated: (property) => `本次运行没有违反性质“${property}”。`,
    tooLong: (events) =>
      zh`执行 ${events} 个事件后仍未结束，已强制终止。是不是定时器触发得太频繁，或者每条消息都会引发下一条？`,
    hiddenState: (node) => zh`如果文件的顶层变量保留原来的值，${node} 在这里的行为就会不同。`,
    stopped: (seconds) => zh`有一次调用耗时超过 ${seconds} 秒，代码已被终止。是不是有死循环？`,
    notRun: '代码在之前的测试中已被终止，所以这个测试没有运行。',
    unsuitable: (why) => `无法运行这个测试：${why}。`,
    threw: (node, error) => zh`${node} 抛出了错误：${error}`,
  },
  problems: {
    plan: (line, why) => `计划中的“${line}”这一行无效：${why}`,
    goal: (why) => `目标无效：${why}`,
    noNode: (node, known) => zh`没有节点 ${node}，${oneOf(known)}`,
    notAClient: (node) => zh`${node} 不是客户端`,
    noClients: '协议没有 `request` 处理函数，所以运行中没有客户端',
    noLiars: '协议没有设置 `byzantine`，所以节点都不能撒谎',
    noRule: (rule, known) => `没有规则“${rule}”，${oneOf(known)}`,
    noProperty: (property, known) => `没有性质“${property}”，${oneOf(known)}`,
    otherSize: (wanted, fixed) => zh`这次运行需要 ${wanted} 个节点，但协议把节点数固定为 ${fixed}`,
    electionsWithFaults: '使用 `elections` 时，故障由实验室自动选择，所以测试中不能再指定 `faults`',
    noElections:
      '使用 `elections` 时，协议需要有名为 `election` 的定时器和 `application: keyValue`，而且不能固定 `servers`',
    noElectionTimer: (known) =>
      `没有名为 \`election\` 的定时器，而测试要靠触发它来指定 Candidate${known.length === 0 ? '' : `（文件中有 ${known.join('、')}）`}`,
    noCrashFault: "搜索崩溃点时，`faults` 必须包含 `'crash'`",
    noCrashPoints: '搜索崩溃点时，测试中至少要有一个场景让节点处理消息或定时器',
    noLeads: '文件中没有 `leads`，实验室无法知道谁是 Leader',
    neverLeads: '计划中用到了 Leader，但 `leads` 从未报告过 Leader',
    notKeyValue:
      '用于评分的测试需要 `application: keyValue`，这样实验室才能自行检查响应，除非测试文件自己导出 `application`',
  },
});
