import { translate } from '#model/translation.ts';
import type { NoteParams, SkeletonRule } from '#protocols/skeleton/node/state.ts';
import type { skeletonStrings } from '#protocols/skeleton/strings/strings.ts';
import type { PropertyParams } from '#protocols/skeleton/verify/properties.ts';
import { allOn, noteTexts, propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof skeletonStrings>('skeleton', {
  name: '协议骨架',
  usage: '应写成“say”加一条消息，例如“say tea”',
  rules: titledTexts({
    'deliver-once': `只交付一次
      节点忽略已经交付过的消息。关闭此规则后，每收到一份就交付一次。`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      NoDuplication: `不重复交付
        没有节点会把同一条消息交付两次。`,
    },
    { NoDuplication: ({ node, id }) => zh`${node} 第二次交付了消息 ${id}。` },
  ),
  notes: noteTexts<NoteParams, SkeletonRule>({
    delivers: ({ id, text }, node, off) => zh`${node} 交付“${text}”
      ${allOn(off, 'deliver-once') ? zh`这是它第一次收到消息 ${id}。` : zh`它收到了消息 ${id}。`}`,
    'known-already': ({ id }, node) => zh`${node} 忽略消息 ${id}
      这条消息已经交付过了。`,
  }),
  scenarios: scenarioTexts({
    'first-message': `一条消息
      每个节点第一次收到消息时，都把它转发给其他所有节点。`,
    'sender-crashes': `第一个节点崩溃
      n1 发给 n3 的消息还没送达，n1 就崩溃了，于是 n3 从 n2 那里收到这条消息。`,
    'told-twice': `交付了两次
      同一条消息，节点每收到一份就交付一次。`,
  }),
});
