import { translate } from '#model/translation.ts';
import type { toolsRouteStrings } from '#ui/pages/tools/strings/route.ts';

export const table = translate<typeof toolsRouteStrings>('toolsRoute', {
  title: '工具',
});
