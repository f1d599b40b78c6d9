/** An invisible button over a node of the picture. It opens the node's state and the faults that it can be given. */
import { Menu } from '@base-ui/react/menu';
import { useRef } from 'react';
import { playhead, showTime, type Playhead } from '#app/tool-pages/load/playhead.ts';
import type { LiveAction, PictureNode } from '#model/load/live-picture.ts';
import type { Millis } from '#model/protocol.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { formatSeconds } from '#ui/shared/charts/read-out.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './live.module.css';

interface Props {
  readonly node: PictureNode;
  readonly place: Place;
  readonly time: Millis;
  readonly perform: (action: LiveAction) => void;
}

export function NodeMenu({ node: { id, description, details, actions }, place, time, perform }: Props) {
  const strings = useStrings(storePageStrings).live;
  // The picture stops while the menu is open, and carries on if the user chooses nothing.
  const held = useRef<readonly [before: Playhead, stopped: Playhead] | null>(null);
  const hold = (): void => {
    const before = playhead.getState();
    showTime();
    held.current = [before, playhead.getState()];
  };
  const release = (): void => {
    if (held.current?.[1] === playhead.getState()) playhead.setState(held.current[0]);
  };
  return (
    <Menu.Root onOpenChange={(isOpen) => isOpen && hold()} onOpenChangeComplete={(isOpen) => isOpen || release()}>
      <Menu.Trigger
        className={styles.node}
        aria-label={description}
        data-shape={place.shape}
        style={{ left: place.x, top: place.y, width: 2 * place.halfWidth + 4, height: 2 * place.halfHeight + 4 }}
      />
      <MenuPopup zIndex={50}>
        <Menu.Group>
          <Menu.GroupLabel className={styles.facts}>
            <strong>{strings.at(id, formatSeconds(time))}</strong>
            {details.map(([name, value]) => (
              <span key={name}>
                {name} <b>{value}</b>
              </span>
            ))}
          </Menu.GroupLabel>
          {actions.map((action) => (
            <Menu.Item key={action.id} className={controls.item} onClick={() => perform(action)}>
              {action.label}
            </Menu.Item>
          ))}
        </Menu.Group>
      </MenuPopup>
    </Menu.Root>
  );
}
