import type { diagnosisStrings } from '#app/play/diagnosis/strings/en.ts';
import { exactDuration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof diagnosisStrings>('diagnosis', {
  labBug: {
    summary: '本次运行失败是因为实验室早期版本的缺陷，而不是协议的问题。',
    evidence: ({ name }) => `同样的操作在修正后的代码（${name}）上可以通过。该协议的参考页列出了各项修正。`,
    older: '本次运行使用的是实验室早期版本的代码。',
    mayBeLuck: '同样的操作在当前代码上可以通过，但也可能只是因为时序不同。',
    rerun: '运行当前代码',
  },
  limited: ({ key, value, needs }, asked, isTime, hasRemedy, names) => {
    const format = isTime ? exactDuration : String;
    const remedy = hasRemedy ? zh`要使用 ${format(asked)}，请设置 ${names.entry(...needs!)}。` : '';
    return needs === null
      ? zh`${names.name(key)} 为 ${format(asked)}，但节点太少，本次运行实际使用 ${format(value)}。`
      : zh`${names.name(key)} 为 ${format(asked)}，但受 ${names.name(needs[0])} 影响，本次运行实际使用 ${format(value)}。${remedy}`;
  },
  capped: (key, asked, used) => zh`${key} 为 ${asked}，但实验室最多只能模拟到 ${used}，本次运行实际使用该值。`,
  unused: (key, other) =>
    other === null
      ? zh`${key} 在当前设置下不起作用。`
      : zh`${key} 在 ${other.now} 时不起作用。要使用它，请设置 ${other.needed}。`,
  defaultTimeout: (key, value, raised, canWait) =>
    zh`有请求超时了：${raised.join('、')} 已调高，但 ${key} 仍是默认值 ${exactDuration(value)}。${canWait ? zh`请同时调高 ${key}。` : ''}`,
  unsettled: {
    title: '本次运行不会稳定下来，因此没有结论。',
    lateHeartbeats: (interval, timeout) =>
      `心跳间隔为 ${exactDuration(interval)}，选举超时为 ${exactDuration(timeout)}，节点可能在下一次心跳到达前就超时。请调高超时，或缩短间隔。`,
    requests: (clients) => zh`${clients.join('、')} 一直在发送请求。`,
    loss: '网络一直在丢包。',
    advice: '点击“下一轮”继续观察，或点击“撤销”取消这次修改。',
  },
  unworkable: (problem, names) => {
    const { setting } = problem;
    switch (problem.kind) {
      case 'no-voters':
        return zh`${names.name(setting)} 列出了所有节点，因此选举无法进行。请至少保留一个有投票权的节点。`;
      case 'copies':
        return zh`${names.entry(setting, problem.needed)} 大于 ${names.entry('copies', problem.available)}，因此无法满足。请调低它，或调高 ${names.name('copies')}。`;
      case 'members':
        return zh`环上只有 ${problem.available} 个成员时，无法满足 ${names.entry(setting, problem.needed)}。请调低它，或增加节点。`;
      case 'replicas':
        return zh`主节点有 ${problem.available} 个副本，因此无法满足 ${names.entry(setting, problem.needed)}。请调低它，或增加节点。`;
      case 'timeout':
        return zh`${names.name(setting)} 最多等待响应 ${problem.wait} ms，但一次往返至少需要 ${problem.roundTrip} ms。请调高它，或降低延迟。`;
      case 'distance':
        return zh`${names.name(setting)} 最多等待响应 ${problem.wait} ms，但 ${problem.sites.join(' 与 ')} 之间的一次往返需要 ${problem.roundTrip} ms。请调高它。`;
      case 'election-advice':
        return zh`${names.name(setting)} 为 ${problem.wait} ms。etcd 建议至少为往返时间的十倍，按 ${problem.sites.join(' 与 ')} 之间的距离是 ${problem.advised} ms。`;
    }
  },
});
