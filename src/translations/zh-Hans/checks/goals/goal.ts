import type { goalStrings } from '#checks/goals/strings/en.ts';
import { translate } from '#model/translation.ts';
import { list } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof goalStrings>('goal', {
  notAGoal: (goal, known) => `“${goal}”不是有效的目标，目标必须以下列关键字之一开头：${list(known)}`,
});
