/** The switch at the end of a line. It names the line's rules before it changes one, because that repeats the run. */
import { Menu } from '@base-ui/react/menu';
import { use } from 'react';
import { visitViolation } from '#app/play/code/consequence.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import type { RuleId } from '#model/protocol.ts';
import { canSwitchOn, switchRule } from '#ui/run/panels/rules/switch-rule.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useLab, useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import { BrowserContext } from './browser.ts';
import styles from './source.module.css';
import { sourceStrings } from './strings/en.ts';

export function RuleSwitch({ rules }: { readonly rules: readonly RuleId[] }) {
  const lab = useLab();
  const { rule: strings } = useStrings(sourceStrings);
  const texts = useProtocolStrings().rules;
  const off = useLabState(({ branch }) => branch.scenario.off);
  const fixed = useControl((controller) =>
    rules.filter((rule) =>
      off.includes(rule) ? !canSwitchOn(controller, rule) : controller.exercise?.asksForSwitch(rule) === false,
    ),
  );
  const { violations } = use(BrowserContext)!.code;
  const canLeave = useControl(({ can }) => can.leaveRun);
  const visit = (rule: RuleId): void =>
    void visitViolation(lab, plugins(), rule, violations[rule]!).catch((error: unknown) => lab.screen.fail(error));
  const label = joinSentences(
    rules.map((rule) => withFullStop(strings[off.includes(rule) ? 'isOff' : 'isOn'](texts[rule]!.title))),
  );
  return (
    // During Play, the next round would take the menu away.
    <Menu.Root onOpenChange={(isOpen) => isOpen && lab.pause()}>
      <Menu.Trigger className={styles.switch} aria-label={label} title={label}>
        {rules.some((rule) => off.includes(rule)) && strings.off}
      </Menu.Trigger>
      <MenuPopup align="end" className={styles.rules}>
        {rules.map((rule) => (
          <Menu.Group key={rule}>
            <Menu.GroupLabel render={<b />}>{texts[rule]!.title}</Menu.GroupLabel>
            <Menu.Item
              className={controls.item}
              disabled={fixed.includes(rule)}
              onClick={() => void switchRule(lab, rule)}
            >
              {fixed.includes(rule) ? strings.fixed : off.includes(rule) ? strings.switchOn : strings.switchOff}
            </Menu.Item>
            {canLeave && rule in violations && (
              <Menu.Item className={controls.item} onClick={() => visit(rule)}>
                {strings.showHarm}
              </Menu.Item>
            )}
          </Menu.Group>
        ))}
      </MenuPopup>
    </Menu.Root>
  );
}
