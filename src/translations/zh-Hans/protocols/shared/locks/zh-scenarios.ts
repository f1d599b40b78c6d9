/** Texts for the scenarios that every lock service has. */
import { scenarioTexts } from '#translations/texts.ts';

export const commonScenariosChinese = scenarioTexts({
  'two-clients': `两个客户端，一把锁
    每个客户端都依次加锁、读取列表、追加自己的名字、写回列表、解锁。c2 必须等 c1 用完。`,
  'paused-holder': `持有者暂停
    c1 在工作途中暂停，c2 拿到了锁。等 c1 恢复运行并写入时，只有资源能拦住它。`,
  'paused-holder-unprotected': `持有者暂停，资源没有防护
    锁服务没有任何差错，但 c1 迟到的写入还是覆盖了 c2 的更新。`,
  'holder-crashes': `持有者崩溃
    c1 永远不会解锁。看看 c2 要等多久。`,
  'ignores-lost-lock': `应用程序无视锁已丢失
    c1 在执行长任务时遇到网络分区，客户端库报告锁已丢失。应用程序从不检查，在 c2 持有锁期间照样写入。`,
});
