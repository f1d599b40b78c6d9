import { translate } from '#model/translation.ts';
import type { historyRouteStrings } from '#ui/pages/histories/strings/route.ts';

export const table = translate<typeof historyRouteStrings>('historyRoute', { title: '检查操作历史' });
