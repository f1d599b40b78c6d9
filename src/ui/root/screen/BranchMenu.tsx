/** The menu for switching between the branches of a run. It appears once there are several. */
import { GitBranch } from 'lucide-react';
import { shellStrings } from '#ui/root/strings/en.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';

const Items = lazyPart(async () => (await import('./BranchItems.tsx')).BranchItems);

export function BranchMenu() {
  const strings = useStrings(shellStrings);
  const { branches, branchId } = useLabState(({ branches, branchId }) => ({ branches, branchId }));
  if (branches.length < 2) return null;
  return (
    <MenuButton
      className={controls.button}
      aria-label={strings.branches}
      title={strings.branches}
      data-part="branches"
      preload={Items.preload}
      popup={(Menu) => (
        <Menu.StandardPopup align="end">
          <Items />
        </Menu.StandardPopup>
      )}
    >
      <GitBranch size={14} aria-hidden />
      {branchId}/{branches.length}
    </MenuButton>
  );
}
