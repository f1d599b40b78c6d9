/** A menu of the actions that a plugin offers for a part of its picture. */
import type { ReactNode } from 'react';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { refusalOf } from '#app/state.ts';
import type { PanelAction } from '#model/panels/chunks-panel.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { FaultDropdown } from '#ui/run/faults/FaultDropdown.tsx';
import styles from '#ui/run/faults/faults.module.css';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { playRateOf } from '#app/play/stepping/play-rate.ts';

interface Props {
  readonly className: string | undefined;
  readonly actions: readonly PanelAction[];
  readonly children: ReactNode;
}

export function ActionMenu({ className, actions, children }: Props) {
  return (
    <FaultDropdown className={className} label={children} chevron>
      {actions.map((action) => (
        <Item key={action.label} action={action} />
      ))}
    </FaultDropdown>
  );
}

function Item({ action }: { readonly action: PanelAction }) {
  const Menu = useMenuParts();
  const lab = useLab();
  const state = lab.store.getState();
  const refused = refusalOf(state, action.choices[0]!);
  return (
    <Menu.Item className={styles.item} disabled={refused !== null} onClick={() => void perform(lab, action)}>
      <span className={styles.label}>
        {action.label}
        {refused !== null && <span className={styles.refused}>{explainRefusal(refused, state.language)}</span>}
      </span>
    </Menu.Item>
  );
}

/** The effects of an action take time, so the run plays afterwards unless the user is reading it by round. */
async function perform(lab: Lab, { choices }: PanelAction): Promise<void> {
  // The choices are queued together, so that no time passes between them.
  const applied = await Promise.all(choices.map((choice) => lab.choose(choice)));
  if (applied.every(Boolean) && playRateOf(controllerOf(lab)) === 'continuous' && controllerOf(lab).canPlay) lab.play();
}
