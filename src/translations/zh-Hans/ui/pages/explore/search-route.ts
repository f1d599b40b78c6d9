import { translate } from '#model/translation.ts';
import type { searchRouteStrings } from '#ui/pages/explore/strings/route.ts';

export const table = translate<typeof searchRouteStrings>('searchRoute', { title: '查找反例' });
