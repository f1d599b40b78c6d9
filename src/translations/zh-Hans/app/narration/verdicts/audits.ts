import type { auditStrings } from '#app/narration/verdicts/strings/en-audits.ts';
import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof auditStrings>('audits', {
  audited: (runs) => zh`${formatNumber(runs)} 次运行在结束时经过了客户端验收。`,
  notAudited: (runs, reason) => zh`${formatNumber(runs)} 次运行未经验收，原因是${reason}。`,
  reasons: {
    'no-audit': '此协议没有验收',
    violation: '验收之前已有性质被违反',
    'event-limit': '事件数达到了上限',
    'lost-disk': '有磁盘被清空或替换',
    assumption: '出现了协议不能容忍的故障',
    settings: '在这些设置下无法要求集群提供服务',
    operator: '运维命令使集群无法提供服务',
  },
});
