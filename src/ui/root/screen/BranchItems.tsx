/** The items of `BranchMenu`. */
import { commandOf } from '#ui/root/commands/commands.ts';
import { CommandItem } from '#ui/root/header/CommandItem.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';

const BranchLabel = lazyPart(async () => (await import('./BranchLabel.tsx')).BranchLabel);

export function BranchItems() {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { branches, branchId } = useLabState(({ branches, branchId }) => ({ branches, branchId }));
  const compares = useControl(({ can }) => can.simulate);
  return (
    <>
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
    </>
  );
}
