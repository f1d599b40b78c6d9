/** The definition of a command. The table of all commands is in `ui/root/commands/commands.ts`. */
import type { Lab } from '#app/lab.ts';
import type { Capabilities } from '#app/play/stepping/capabilities.ts';
import type { LabState } from '#app/state.ts';
import { inEachLanguage, type Localized } from '#model/language.ts';

/** The sections of the main menu, from top to bottom. */
export const MENU_SECTIONS = ['run', 'output', 'help'] as const;

/** Where the user finds a command. */
export interface CommandOptions {
  /** Shortcuts in the syntax of tinykeys, with no Shift for punctuation. Menus show the first one, and the help shows the first two. */
  readonly keys?: readonly string[];
  /** Its section of the main menu. Without one, the command is not in the menu. */
  readonly menu?: (typeof MENU_SECTIONS)[number];
  /** The id of an earlier command in the same section that this one precedes. The default is the order of the table. */
  readonly menuBefore?: string;
  /** Without these capabilities, the command is disabled, or left out if the run is of attached programs. */
  readonly needs?: readonly (keyof Capabilities)[];
  /** Leaves the command out of the menu, the search and the help on every screen. */
  readonly hidden?: boolean;
}

export interface Command<Id extends string = string> extends CommandOptions {
  readonly id: Id;
  readonly label: Localized<string>;
  /** Whether the command can run in this state. The default is always. */
  readonly enabled?: (state: LabState) => boolean;
  readonly run: (lab: Lab) => void;
}

/** Keeps the id of a command in its type, so that `CommandId` can be derived from the table. */
export function defineCommand<Id extends string>(command: Command<Id>): Command<Id> {
  return command;
}

/** One text of a string table, for use as a label. */
export function labelFrom<Key extends string>(
  table: Localized<Record<Key, string>>,
  key: NoInfer<Key>,
): Localized<string> {
  return inEachLanguage((language) => table[language][key]);
}

/** Formats a shortcut for display: `$mod+Shift+z` becomes `Ctrl+Shift+Z`. */
export function shownKey({ keyNames }: { readonly keyNames: { readonly [key: string]: string } }, key: string): string {
  const mac = navigator.platform.startsWith('Mac');
  return (
    key
      .replace('$mod', mac ? '⌘' : 'Control')
      .replace('Arrow', '')
      .split('+')
      .map((part) => (part.length === 1 ? part.toUpperCase() : (keyNames[part] ?? part)))
      .join(mac ? '' : '+') || '+'
  );
}
