/** The contents of `RuleLabel`: one rule with its button, or a menu of several. */
import { ChevronDown, ToggleLeft } from 'lucide-react';
import type { CSSProperties } from 'react';
import { describeRulesOff, rulesOff, type RuleOff } from '#app/narration/rules/rules-off.ts';
import { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import { textWidth } from '#base/text-width.ts';
import type { RuleId } from '#model/protocol.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './RulesOff.module.css';
import { canSwitchOn, switchRule } from './switch-rule.ts';

export function RulesOff() {
  const lab = useLab();
  const strings = useStrings(rulesOffStrings);
  const run = useLabState(({ branch: { plugin, scenario, checkStates }, cursor, language }) => ({
    plugin,
    scenario,
    language,
    violated: checkStates[cursor]!.violated,
  }));
  const all = rulesOff(run, run.language, run);
  const rules = all.filter(({ kind }) => kind !== 'omitted');
  // The row has room for only one label, so a warning mentions the omitted no-op in its tooltip.
  const tip = describeRulesOff(all, run.language);
  const canSwitch = useControl((controller) => rules.map(({ id }) => canSwitchOn(controller, id)));
  const switchOn = (id: RuleId): void => void switchRule(lab, id);
  if (rules.length > 0)
    return (
      <RulesOffLabel rules={rules} tip={tip} hint={strings.switchOnHint} canSwitch={canSwitch} switchOn={switchOn} />
    );
  return (
    all.length > 0 && (
      <span className={styles.omitted} data-part="rule-omitted" title={tip}>
        {strings.labels.omitted}
      </span>
    )
  );
}

interface LabelProps {
  /** At least one. */
  readonly rules: readonly RuleOff[];
  readonly tip: string;
  /** Says what `switchOn` does. */
  readonly hint: string;
  readonly canSwitch: readonly boolean[];
  readonly switchOn: (rule: RuleId) => void;
}

export function RulesOffLabel(props: LabelProps) {
  const strings = useStrings(rulesOffStrings);
  const { rules, tip, hint, canSwitch, switchOn } = props;
  if (rules.length > 1) return <RuleMenu {...props} />;
  const { id, title, kind } = rules[0]!;
  // Half of the text, with some slack because lines break only between words.
  const style = { '--two-lines': `${textWidth(strings.labels[kind] + title, 1) / 2 + 2.5}em` } as CSSProperties;
  return (
    <div className={styles.label} data-part="rules-off" title={tip}>
      <ToggleLeft size={16} aria-hidden />
      <span className={styles.text} style={style}>
        {strings.labels[kind]} <b>{kind === 'switched-off' ? <s>{title}</s> : title}</b>
      </span>
      {canSwitch[0] && (
        <button type="button" className={controls.button} title={hint} onClick={() => switchOn(id)}>
          {strings.switchOn}
        </button>
      )}
    </div>
  );
}

function RuleMenu({ rules, tip, canSwitch, switchOn }: LabelProps) {
  const strings = useStrings(rulesOffStrings);
  return (
    <MenuButton
      className={styles.label}
      data-part="rules-menu"
      title={tip}
      popup={(Menu) => (
        <Menu.StandardPopup align="end">
          {rules.map(({ id, title }, index) => (
            <Menu.Item key={id} className={controls.item} disabled={!canSwitch[index]} onClick={() => switchOn(id)}>
              <span className={styles.name}>{title}</span>
              {canSwitch[index] && <span className={styles.action}>{strings.switchOn}</span>}
            </Menu.Item>
          ))}
        </Menu.StandardPopup>
      )}
    >
      <ToggleLeft size={16} aria-hidden />
      <b>{strings.count(rules.length)}</b>
      <ChevronDown size={14} aria-hidden />
    </MenuButton>
  );
}
