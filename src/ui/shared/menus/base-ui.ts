/** The parts of Base UI that `MenuButton` and `ContextMenuArea` load. Naming each one keeps the others out of the build. */
import { ContextMenu as BaseContextMenu } from '@base-ui/react/context-menu';
import { Menu as BaseMenu } from '@base-ui/react/menu';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';

export const Menu = {
  Root: BaseMenu.Root,
  Trigger: BaseMenu.Trigger,
  Portal: BaseMenu.Portal,
  Positioner: BaseMenu.Positioner,
  Popup: BaseMenu.Popup,
  StandardPopup: MenuPopup,
  Group: BaseMenu.Group,
  GroupLabel: BaseMenu.GroupLabel,
  Item: BaseMenu.Item,
  LinkItem: BaseMenu.LinkItem,
  CheckboxItem: BaseMenu.CheckboxItem,
  RadioGroup: BaseMenu.RadioGroup,
  RadioItem: BaseMenu.RadioItem,
  ContextRoot: BaseContextMenu.Root,
  ContextTrigger: BaseContextMenu.Trigger,
  ContextPositioner: BaseContextMenu.Positioner,
};
