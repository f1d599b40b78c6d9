import { translate } from '#model/translation.ts';
import type { pipelineRouteStrings } from '#ui/pages/pipeline/strings/route.ts';

export const table = translate<typeof pipelineRouteStrings>('pipelineRoute', { title: '存储流水线' });
