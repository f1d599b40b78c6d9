import { translate } from '#model/translation.ts';
import type { storeRouteStrings } from '#ui/pages/store/strings/route.ts';

export const table = translate<typeof storeRouteStrings>('storeRoute', { title: '搭建存储系统' });
