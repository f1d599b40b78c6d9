/** The menu for switching between the branches of a run. It appears once there are several. */
import { GitBranch } from 'lucide-react';
import { commandOf, isOffered } from '#ui/root/commands/commands.ts';
import { CommandItem } from '#ui/root/header/CommandItem.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

export function BranchMenu() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const common = useStrings(commonStrings);
  const { branches, branchId } = useLabState(({ branches, branchId }) => ({ branches, branchId }));
  const compares = useLabState((state) => isOffered(commandOf('compare'), state));
  if (branches.length < 2) return null;
  return (
    <MenuButton
      className={controls.button}
      aria-label={strings.branches}
      title={strings.branches}
      data-part="branches"
      popup={(Menu) => (
        <Menu.StandardPopup align="end">
          <Menu.RadioGroup value={branchId} onValueChange={(id: number) => lab.openBranch(id)}>
            {branches.map(({ id, name }) => (
              <Menu.RadioItem key={id} value={id} className={controls.item} closeOnClick>
                <span>{id === branchId ? '●' : '○'}</span>
                {common.branch(id, name === '' ? common.firstBranch : name)}
              </Menu.RadioItem>
            ))}
          </Menu.RadioGroup>
          <div className={controls.separator} />
          {compares && <CommandItem command={commandOf('compare')} />}
          <Menu.Item className={controls.item} onClick={() => lab.openDialog({ type: 'branches' })}>
            {strings.rename}…
          </Menu.Item>
        </Menu.StandardPopup>
      )}
    >
      <GitBranch size={14} aria-hidden />
      {branchId}/{branches.length}
    </MenuButton>
  );
}
