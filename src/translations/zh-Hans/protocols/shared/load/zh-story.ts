/** Phrases about requests and load that the notes and several stories share. */
import { formatNumber } from '#base/english.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { GeneratorNoteParams } from '#protocols/shared/load/node/generator-state.ts';
import type { NamedRequest } from '#protocols/shared/load/strings/en-story.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

/** 'c1 的 GET /cart 请求', or '一个请求' for one that the story does not follow. */
export const requestName = (request: NamedRequest | null): string =>
  request === null ? '一个请求' : zh`${request.client} 的 ${request.method} ${request.uri} 请求`;

export const ms = (time: Millis): string => `${formatNumber(time)} ms`;

export const ENDINGS: { readonly [outcome in RequestOutcome]: string } = {
  ok: '成功',
  refused: '被拒绝',
  failed: '失败',
  unknown: '超时',
};

export function describeLoad({ loop, rate, users, think, over }: GeneratorNoteParams['load-changes']): string {
  const requests = zh`${formatNumber(rate)} 个请求`;
  if (loop === 'closed') return zh`现在有 ${formatNumber(users)} 个用户，每个用户等到响应后再思考 ${ms(think)}。`;
  if (loop === 'paced') return zh`计划每秒发起 ${requests}，但同时在途的请求不超过 ${formatNumber(users)} 个。`;
  if (over > 0) return zh`速率将在接下来的 ${ms(over)} 内逐渐变为每秒 ${requests}。`;
  return rate === 0 ? '不再发起新请求。' : zh`每秒发起 ${requests}，不管之前的请求是否已结束。`;
}
