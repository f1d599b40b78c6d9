import { translate } from '#model/translation.ts';
import type { replicationRouteStrings } from '#ui/pages/replication/strings/route.ts';

export const table = translate<typeof replicationRouteStrings>('replicationRoute', { title: '对比复制方案' });
