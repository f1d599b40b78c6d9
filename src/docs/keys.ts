/** Generates the page on keyboard shortcuts from the lists that define them. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import { FAULT_KEYS, sampleNodes } from '#ui/root/help/fault-keys.ts';
import { helpStrings } from '#ui/root/help/strings/en.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { PRESENTER_KEYS } from '#ui/shared/keyboard/presenter-keys.ts';
import { commands } from '#ui/root/commands/commands.ts';
import { shownKey } from '#ui/shared/command.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { code, page, table } from './markdown.ts';

export function keysPage(): string {
  const shell = shellStrings[FIXED_LANGUAGE];
  const help = helpStrings[FIXED_LANGUAGE];
  const faults = faultStrings[FIXED_LANGUAGE];
  const bound = commands.filter(({ keys = [] }) => keys.length > 0);
  return page(
    'Keys',
    `${help.text} Single-key shortcuts are disabled in text fields, and you can turn them off in the menu (☰). On a Mac, Ctrl is ⌘.`,
    [
      {
        title: 'Anywhere',
        text: table(
          ['keys', ''],
          [
            ...bound.map(({ label, keys = [] }) => [
              keys
                .slice(0, 2)
                .map((key) => code(shownKey(shell, key)))
                .join(', '),
              label[FIXED_LANGUAGE],
            ]),
            [`${code('1')} to ${code('9')}`, help.selectKeys],
          ],
        ),
      },
      {
        title: help.things,
        text: table(
          ['key', ''],
          FAULT_KEYS.map(([id, key]) => [code(shownKey(shell, key)), faults.labels[id](sampleNodes(id))]),
        ),
      },
      {
        title: help.presenting,
        text: table(
          ['key', ''],
          Object.entries(PRESENTER_KEYS).map(([id, key]) => [
            code(shownKey(shell, key)),
            help.presenterKeys[id as keyof typeof PRESENTER_KEYS],
          ]),
        ),
      },
      { title: help.mouse, text: [...help.mouseLines, ...help.timelineLines].map((line) => `- ${line}`).join('\n') },
    ],
  );
}
