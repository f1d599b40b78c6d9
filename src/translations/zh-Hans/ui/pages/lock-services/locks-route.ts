import { translate } from '#model/translation.ts';
import type { locksRouteStrings } from '#ui/pages/lock-services/strings/route.ts';

export const table = translate<typeof locksRouteStrings>('locksRoute', { title: '对比锁服务' });
