import { translate } from '#model/translation.ts';
import type { traceRouteStrings } from '#ui/pages/traces/strings/route.ts';

export const table = translate<typeof traceRouteStrings>('traceRoute', { title: '打开日志或轨迹' });
