import { DONE as DECIDED } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';

export const VARIANTS = { nothing: '不做推定', abort: '推定中止', commit: '推定提交' };

export const VOTES = { yes: '赞成', no: '反对', readOnly: '只读' };

export const DONE = { ...DECIDED, readOnly: '已投只读票并结束' };
