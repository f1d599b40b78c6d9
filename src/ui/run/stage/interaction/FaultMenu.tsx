/** The context menu of faults. The run pauses while it is open, so that its target does not move. */
import { useRef } from 'react';
import type { NodeId } from '#model/protocol.ts';
import { useServers } from '#ui/run/stage/use-servers.ts';
import { ContextMenuArea, type ContextMenuAreaProps } from '#ui/shared/menus/ContextMenuArea.tsx';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from '#ui/run/faults/faults.module.css';
import { FaultGroup, FaultItem } from '#ui/run/faults/FaultDropdown.tsx';
import { faultLabel, sitesOf, targetLabel, type FaultTarget } from '#ui/run/faults/target.ts';
import { useFaults } from '#ui/run/faults/use-faults.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';

interface Props extends Omit<ContextMenuAreaProps, 'popup'> {
  readonly target: FaultTarget;
}

export function FaultMenu({ target, onOpenChange, ...area }: Props) {
  const lab = useLab();
  const resume = useRef<() => void>(undefined);
  const changeOpen = (isOpen: boolean): void => {
    const release = resume.current;
    resume.current = isOpen ? lab.screen.suspend() : undefined;
    release?.();
    onOpenChange(isOpen);
  };
  return (
    <ContextMenuArea
      {...area}
      onOpenChange={changeOpen}
      popup={(Menu) => (
        <Menu.Portal>
          <Menu.ContextPositioner className={styles.positioner!} collisionPadding={8}>
            <Menu.Popup className={styles.menu!}>
              <Items target={target} />
              {target.type === 'node' && sitesOf(target).length === 0 && <Asks client={target.node} />}
            </Menu.Popup>
          </Menu.ContextPositioner>
        </Menu.Portal>
      )}
    />
  );
}

/** Lists the servers to which a client can send a request. */
function Asks({ client }: { readonly client: NodeId }) {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(faultStrings);
  const servers = useServers();
  if (servers.some(({ id }) => id === client)) return null;
  return (
    <Menu.Group>
      <Menu.GroupLabel className={styles.title!}>{strings.asks}</Menu.GroupLabel>
      {servers.map(({ id, name }) => (
        <Menu.Item
          key={id}
          className={styles.item!}
          onClick={() => lab.openDialog({ type: 'request', client, to: id })}
        >
          <span className={styles.label}>{name}</span>
        </Menu.Item>
      ))}
    </Menu.Group>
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
