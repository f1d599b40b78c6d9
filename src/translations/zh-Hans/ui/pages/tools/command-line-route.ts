import { translate } from '#model/translation.ts';
import type { commandLineRouteStrings } from '#ui/pages/tools/strings/route.ts';

export const table = translate<typeof commandLineRouteStrings>('commandLineRoute', {
  title: '命令行与程序接入',
});
