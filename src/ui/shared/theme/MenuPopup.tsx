import { Menu } from '@base-ui/react/menu';
import controls from './controls.module.css';

interface Props extends Pick<Menu.Positioner.Props, 'side' | 'align' | 'sideOffset' | 'children'> {
  readonly className?: string | undefined;
  readonly zIndex?: number;
  /** A menu that may scroll is itself a tab stop, like any other scrolling region. */
  readonly isLong?: boolean;
}

/** The popup that holds a menu's items. It goes inside `Menu.Root`, after the trigger. */
export function MenuPopup({ className = '', zIndex = 30, isLong = false, children, ...position }: Props) {
  return (
    <Menu.Portal>
      <Menu.Positioner sideOffset={4} {...position} style={{ zIndex }}>
        <Menu.Popup className={`${controls.popup} ${className}`} {...(isLong && { tabIndex: 0 })}>
          {children}
        </Menu.Popup>
      </Menu.Positioner>
    </Menu.Portal>
  );
}
