import { translate } from '#model/translation.ts';
import type { docsRouteStrings } from '#ui/pages/docs/strings/route.ts';

export const table = translate<typeof docsRouteStrings>('docsRoute', {
  title: '文档',
});
