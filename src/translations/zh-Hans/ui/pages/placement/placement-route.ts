import { translate } from '#model/translation.ts';
import type { placementRouteStrings } from '#ui/pages/placement/strings/route.ts';

export const table = translate<typeof placementRouteStrings>('placementRoute', { title: '数据分布' });
