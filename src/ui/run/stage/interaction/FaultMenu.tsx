/**
 * The context menu of faults. A right click, a long press, Shift+F10 and the Menu key all open it. The run pauses while
 * it is open, so that its target does not move.
 */
import { ContextMenu } from '@base-ui/react/context-menu';
import { useEffect, useRef, type ReactElement, type ReactNode } from 'react';
import type { NodeId } from '#model/protocol.ts';
import { useServers } from '#ui/run/stage/use-servers.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from '#ui/run/faults/faults.module.css';
import { FaultGroup, FaultItem } from '#ui/run/faults/FaultDropdown.tsx';
import { faultLabel, targetLabel, type FaultTarget } from '#ui/run/faults/target.ts';
import { useFaults } from '#ui/run/faults/use-faults.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';

interface Props {
  readonly target: FaultTarget;
  /** The element that triggers the menu. It defaults to a `div` around the children. */
  readonly render?: ReactElement;
  readonly className?: string | undefined;
  readonly onOpenChange?: (open: boolean) => void;
  readonly children: ReactNode;
}

export function FaultMenu({ target, render, className, onOpenChange, children }: Props) {
  const lab = useLab();
  const resume = useRef<() => void>(undefined);
  // Tracks presses since the menu opened, because releasing a long press looks like a press outside the menu.
  const pressed = useRef(false);
  useEffect(() => {
    const press = (): void => {
      pressed.current = true;
    };
    window.addEventListener('pointerdown', press, true);
    return () => window.removeEventListener('pointerdown', press, true);
  }, []);
  const turn = (open: boolean, details: ContextMenu.Root.ChangeEventDetails) => {
    if (!open && details.reason === 'outside-press' && !pressed.current) return details.cancel();
    if (open) {
      pressed.current = false;
      resume.current = lab.screen.suspend();
    } else resume.current?.();
    onOpenChange?.(open);
  };
  return (
    <ContextMenu.Root onOpenChange={turn}>
      <ContextMenu.Trigger className={className} {...(render === undefined ? {} : { render })}>
        {children}
      </ContextMenu.Trigger>
      <ContextMenu.Portal>
        <ContextMenu.Positioner className={styles.positioner!} collisionPadding={8}>
          <ContextMenu.Popup className={styles.menu!}>
            <Items target={target} />
            {target.type === 'node' && <Asks client={target.node} />}
          </ContextMenu.Popup>
        </ContextMenu.Positioner>
      </ContextMenu.Portal>
    </ContextMenu.Root>
  );
}

/** Lists the servers to which a client can send a request. */
function Asks({ client }: { readonly client: NodeId }) {
  const lab = useLab();
  const strings = useStrings(faultStrings);
  const servers = useServers();
  if (servers.some(({ id }) => id === client)) return null;
  return (
    <ContextMenu.Group>
      <ContextMenu.GroupLabel className={styles.title!}>{strings.asks}</ContextMenu.GroupLabel>
      {servers.map(({ id, name }) => (
        <ContextMenu.Item
          key={id}
          className={styles.item!}
          onClick={() => lab.openDialog({ type: 'request', client, to: id })}
        >
          <span className={styles.label}>{name}</span>
        </ContextMenu.Item>
      ))}
    </ContextMenu.Group>
  );
}

function Items({ target }: { readonly target: FaultTarget }) {
  const strings = useStrings(faultStrings);
  const faults = useFaults(target);
  return (
    <FaultGroup title={targetLabel(strings, target)}>
      {faults.length === 0 && <div className={styles.gone}>{strings.gone}</div>}
      {faults.map((fault) => (
        <FaultItem key={faultLabel(strings, fault)} fault={fault} />
      ))}
    </FaultGroup>
  );
}
