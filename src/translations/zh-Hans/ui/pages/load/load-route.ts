import { translate } from '#model/translation.ts';
import type { loadRouteStrings } from '#ui/pages/load/strings/route.ts';

export const table = translate<typeof loadRouteStrings>('loadRoute', { title: '压测', action: '运行压测' });
