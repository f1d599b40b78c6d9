/** The items of `SizeMenu`. */
import type { FocusEvent } from 'react';
import { canSummarise } from '#app/play/stepping/capabilities.ts';
import { addressOfLoadTest, STORE } from '#app/tool-pages/load/load-address.ts';
import { LIMITS } from '#model/world.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import { commandStrings } from '#ui/root/commands/strings/en.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './SizeMenu.module.css';

const SIZES = Array.from({ length: LIMITS.servers }, (_, i) => i + 1);
const ZONES_ADDRESS = addressOfLoadTest(STORE, 'experiment=zone-outage');

interface Props {
  readonly size: number;
  readonly hasDialog: boolean | undefined;
  readonly openDialog: () => void;
}

export function SizeItems({ size, hasDialog, openDialog }: Props) {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { plugin, scenario } = useLabState(({ plugin, branch }) => ({ plugin, scenario: branch.scenario }));
  const isOnSite = useControl(({ can }) => can.browse) && !isSavedPage;
  const { cluster, survive } = useStrings(commandStrings);
  const hasTable = useControl(({ can }) => canSummarise(can)) && writeRuleOf(plugin, scenario) !== null;
  const resize = (wanted: number): void => {
    if (wanted !== size) void import('#app/play/compare/resize-run.ts').then(({ resizeRun }) => resizeRun(lab, wanted));
  };
  return (
    <>
      <Menu.Group>
        <Menu.GroupLabel className={styles.heading}>{strings.servers}</Menu.GroupLabel>
        <Menu.RadioGroup className={styles.sizes} value={size} onValueChange={resize} onFocus={startAtCurrent}>
          {SIZES.map((one) => (
            <Menu.RadioItem
              key={one}
              value={one}
              className={styles.size}
              closeOnClick
              aria-label={strings.serversOf(one)}
            >
              {one}
            </Menu.RadioItem>
          ))}
        </Menu.RadioGroup>
      </Menu.Group>
      {hasDialog && (
        <Menu.Item className={`${controls.item} ${styles.link}`} onClick={openDialog}>
          {cluster}
        </Menu.Item>
      )}
      {hasTable && (
        <Menu.Item
          className={`${controls.item} ${styles.link}`}
          onClick={() => lab.screen.drawers.setState({ summary: 'failures' })}
        >
          {survive}
        </Menu.Item>
      )}
      {!hasDialog && isOnSite && (
        <Menu.LinkItem className={`${controls.item} ${styles.link}`} href={ZONES_ADDRESS} closeOnClick>
          {strings.zones}
        </Menu.LinkItem>
      )}
    </>
  );
}

/** The keyboard enters the menu at the current size, so that a second Space changes nothing. */
function startAtCurrent({ currentTarget, target, relatedTarget }: FocusEvent): void {
  if (target.matches(':hover') || relatedTarget?.matches('[role^=menuitem]')) return;
  currentTarget.querySelector<HTMLElement>('[aria-checked=true]')?.focus();
}
