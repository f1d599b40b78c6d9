import { expect, test } from 'vitest';
import { KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import { placementRouteStrings } from '#ui/pages/placement/strings/route.ts';
import { toolsStrings } from '#ui/pages/tools/strings/en.ts';
import { TOOL_PAGES } from '#ui/pages/tools/tool-pages.ts';
import { commandOf } from './commands/commands.ts';
import { routes } from './routes.ts';

const tools = routes.filter(({ section, path }) => section === 'tools' && path !== section);

test('the Tools page and the menu list every tool under the title of its page', () => {
  const listed = Object.values(TOOL_PAGES).flat();
  expect(new Map(listed.map(({ path, route }) => [path, route.en.title]))).toEqual(
    new Map(tools.map(({ path, strings }) => [path, strings.en.title])),
  );
});

test('commands and subjects use the same names as the tools', () => {
  for (const { name, strings } of tools) expect(commandOf(name).label.en).toBe(strings.en.title);
  expect(commandOf('compare').label.en).toBe(toolsStrings.en.dialogs.compare.title);
  expect(KEY_PLACEMENT.strings.en.title).toBe(placementRouteStrings.en.title);
});
