/** A button with a menu of faults. The run pauses while the menu is open, so that its items stay the same. */
import type { Menu as BaseMenu } from '@base-ui/react/menu';
import { ChevronDown } from 'lucide-react';
import { useRef, type MouseEvent as ReactMouseEvent, type ReactNode } from 'react';
import type { Fault } from '#app/play/faults/faults.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './faults.module.css';
import { perform } from './perform.ts';
import { faultStrings } from './strings/en.ts';
import { faultLabel, keyLabel } from './target.ts';

interface Props {
  readonly className: string | undefined;
  readonly label: ReactNode;
  readonly chevron?: boolean;
  /** If given, a pointer calls this instead, and only the keyboard opens the menu. */
  readonly onPoint?: () => void;
  readonly isActive?: boolean;
  readonly children: ReactNode;
}

export function FaultDropdown({ className, label, chevron = false, onPoint, isActive, children }: Props) {
  const lab = useLab();
  const resume = useRef<() => void>(undefined);
  const onOpenChange = (open: boolean, details: BaseMenu.Root.ChangeEventDetails): void => {
    // A click that a key or a screen reader causes has a count of 0.
    const { event } = details;
    if (open && onPoint !== undefined && event instanceof MouseEvent && (event.detail > 0 || event.type !== 'click')) {
      details.cancel();
      return;
    }
    if (open) resume.current = lab.screen.suspend();
    else if (lab.store.getState().dialog === null || controllerOf(lab).can.resumePlay) resume.current?.();
  };
  const onClick = (event: ReactMouseEvent): void => {
    if (onPoint === undefined || event.detail === 0) return;
    event.preventDefault();
    onPoint();
  };
  return (
    <MenuButton
      className={className}
      data-active={isActive || undefined}
      onClick={onClick}
      onOpenChange={onOpenChange}
      popup={(Menu) => (
        <Menu.Portal>
          <Menu.Positioner className={styles.positioner} align="start" sideOffset={4} collisionPadding={8}>
            <Menu.Popup className={styles.menu}>{children}</Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      )}
    >
      {label}
      {chevron && <ChevronDown size={14} aria-hidden />}
    </MenuButton>
  );
}

interface ItemProps {
  readonly fault: Fault;
  /** Replaces the fault's own label and shortcut, which assume that its target is selected. */
  readonly label?: string;
  readonly note?: string;
  /** Replaces `perform`. */
  readonly onChoose?: (fault: Fault) => void;
}

export function FaultItem({ fault, label, note, onChoose }: ItemProps) {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(faultStrings);
  const language = useLabState((state) => state.language);
  return (
    <Menu.Item
      className={styles.item}
      disabled={fault.refused !== null}
      onClick={() => (onChoose ? onChoose(fault) : perform(lab, fault))}
    >
      <span className={styles.label}>
        {label ?? faultLabel(strings, fault)}
        {fault.refused !== null && <span className={styles.refused}>{explainRefusal(fault.refused, language)}</span>}
      </span>
      {note !== undefined && <span className={styles.note}>{note}</span>}
      {label === undefined && fault.key !== null && <kbd className={styles.key}>{keyLabel(strings, fault.key)}</kbd>}
    </Menu.Item>
  );
}

export function FaultGroup({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const Menu = useMenuParts();
  return (
    <Menu.Group>
      <Menu.GroupLabel className={styles.title}>{title}</Menu.GroupLabel>
      {children}
    </Menu.Group>
  );
}
