import { translate } from '#model/translation.ts';
import type { rulesRouteStrings } from '#ui/pages/rule-lab/strings/route.ts';

export const table = translate<typeof rulesRouteStrings>('rulesRoute', {
  title: '规则',
});
