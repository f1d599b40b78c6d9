import { translate } from '#model/translation.ts';
import type { skeletonGlossary } from '#protocols/skeleton/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof skeletonGlossary>(
  'skeletonGlossary',
  glossary({
    交付: '节点把消息交给上层应用，称为交付。同一条消息，节点可能收到好几份。',
    '[任期]': '最多只有一个 Leader 的一段时期。可靠广播没有 Leader，因此也没有任期。',
  }),
);
