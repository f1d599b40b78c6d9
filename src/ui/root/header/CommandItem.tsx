/** A command as an item of a menu. */
import { activeLab } from '#app/play/compare/comparison-status.ts';
import { shownKey, type Command } from '#ui/shared/command.ts';
import { isAvailable } from '#ui/root/commands/commands.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

export function CommandItem({ command }: { readonly command: Command }) {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const label = useStrings(command.label);
  const available = useControl(({ can }) => isAvailable(command, activeLab(lab).store.getState(), can));
  // The run's shortcuts are disabled while a page is open.
  const key = useLabState(({ page }) => (page === null ? command.keys?.[0] : undefined));
  if (command.hidden === true) return null;
  return (
    <Menu.Item className={controls.item} disabled={!available} onClick={() => command.run(lab)}>
      {label}
      {key !== undefined && <span className={controls.key}>{shownKey(strings, key)}</span>}
    </Menu.Item>
  );
}
