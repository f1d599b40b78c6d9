/** The property that every request succeeds. */
import type { RequestOutcome } from '#model/load/load.ts';
import type { Translated } from '#model/translation.ts';
import type { successEnglish } from '#protocols/shared/load/strings/en-success.ts';
import type { FailedRequest } from '#protocols/shared/load/verify/properties.ts';
import { propertyTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const ENDINGS: { readonly [outcome in RequestOutcome]: string } = {
  ok: '已成功',
  refused: '被拒绝',
  failed: '以错误告终',
  unknown: '已超时',
};

const describe = ({ id, outcome }: FailedRequest): string => zh`请求 ${id} ${ENDINGS[outcome]}。`;

export const successChinese = {
  properties: propertyTexts<{ RequestsSucceed: FailedRequest }>(
    {
      RequestsSucceed: `请求都能成功
      用户的每个请求最终都得到成功的响应，必要时可以重试。`,
    },
    { RequestsSucceed: describe },
  ),
  failures: { RequestsSucceed: { what: (params) => describe(params as FailedRequest), guarantee: '每个请求都成功' } },
} satisfies Translated<typeof successEnglish>;
