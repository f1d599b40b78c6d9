/** What a ZAB server loses when its disk is replaced. */
import type { Language } from '#model/language.ts';
import type { Durable } from '#protocols/zab/node/state.ts';
import { lastLogged } from '#protocols/zab/node/history.ts';
import { NO_ZXID, zxidText } from '#protocols/zab/node/zxid.ts';
import { lostDataStrings } from '#protocols/shared/kit/strings/en-lost-data.ts';

export function describeLoss(lost: Durable, restored: Durable | null, language: Language): readonly string[] {
  if (lost.kind === 'client' || restored?.kind === 'client') return [];
  const strings = lostDataStrings[language];
  const [last, kept] = [lastLogged(lost), restored === null ? NO_ZXID : lastLogged(restored)];
  const history = kept === NO_ZXID ? strings.history(zxidText(last)) : strings.historyAfter(zxidText(kept));
  return [
    ...(last > kept ? [history] : []),
    ...(lost.acceptedEpoch > (restored?.acceptedEpoch ?? 0) ? [strings.epoch(lost.acceptedEpoch)] : []),
  ];
}
