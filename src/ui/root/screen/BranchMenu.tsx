/** The menu for switching between the branches of a run. It appears once there are several. */
import { GitBranch } from 'lucide-react';
import { commandOf } from '#ui/root/commands/commands.ts';
import { CommandItem } from '#ui/root/header/CommandItem.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

const BranchLabel = lazyPart(async () => (await import('./BranchLabel.tsx')).BranchLabel);

export function BranchMenu() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { branches, branchId } = useLabState(({ branches, branchId }) => ({ branches, branchId }));
  const compares = useControl(({ can }) => can.simulate);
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
            {branches.map((branch) => (
              <Menu.RadioItem key={branch.id} value={branch.id} className={controls.item} closeOnClick>
                <span>{branch.id === branchId ? '●' : '○'}</span>
                <LazyPart fallback={branch.id}>
                  <BranchLabel branch={branch} />
                </LazyPart>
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
