/**
 * Lists the protocol's rules, each with a switch. Running without a rule is the quickest way to see why it is
 * needed.
 */
import { useId, useState } from 'react';
import { useStore } from 'zustand';
import { isUnspaced } from '#base/prose.ts';
import type { Rule } from '#model/property.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { Citation } from '#ui/shared/references/Citation.tsx';
import { useFound } from '#ui/run/panels/use-found.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { ExploreLinks } from './ExploreLinks.tsx';
import { firstRules } from './first-rules.ts';
import styles from './Rules.module.css';
import { switchRule } from './switch-rule.ts';
import { Toggle } from './Toggle.tsx';

export function Rules() {
  const { rules: strings } = useStrings(drawerStrings);
  const rules = useLabState(({ plugin }) => plugin.rules);
  const name = useLabState(({ plugin }) => plugin.protocol.name);
  return (
    <div className={styles.rules}>
      <h2 className={styles.heading}>{strings.rules}</h2>
      <p className={styles.soft}>{rules.length === 0 ? strings.none : strings.intro}</p>
      <ExploreLinks />
      <RuleList key={name} />
    </div>
  );
}

/** A rule that was off or searched for stays listed, so that its switch does not vanish when it is used. */
function RuleList() {
  const { rules: strings } = useStrings(drawerStrings);
  const { plugin, off } = useLabState(({ plugin, branch }) => ({ plugin, off: branch.scenario.off }));
  const found = useStore(useLab().screen.drawers, ({ item }) => item);
  const [first, setFirst] = useState(() => firstRules(plugin));
  const [showsAll, setShowsAll] = useState(false);
  const added = [...off, ...(found?.kind === 'rule' ? [found.id] : [])].filter((id) => !first.includes(id));
  if (added.length > 0 && !showsAll) setFirst([...first, ...added]);
  const others = plugin.rules.filter(({ id }) => !first.includes(id));
  const listOf = (rules: readonly Rule[]) => (
    <ul className={styles.list}>
      {rules.map((rule) => (
        <RuleItem key={rule.id} rule={rule} />
      ))}
    </ul>
  );
  return (
    <>
      {listOf(plugin.rules.filter(({ id }) => first.includes(id)))}
      {others.length > 0 && (
        <details className={styles.more} onToggle={(event) => setShowsAll(event.currentTarget.open)}>
          <summary>{strings.more(others.length)}</summary>
          {showsAll && listOf(others)}
        </details>
      )}
    </>
  );
}

function RuleItem({ rule }: { readonly rule: Rule }) {
  const lab = useLab();
  const { rules: strings } = useStrings(drawerStrings);
  const protocolStrings = useProtocolStrings();
  const scenario = useLabState(({ branch }) => branch.scenario);
  const [label, text] = [useId(), useId()];
  const on = !scenario.off.includes(rule.id);
  const said = protocolStrings.rules[rule.id];
  return (
    <li {...useFound('rule', rule.id)} className={styles.rule} data-off={!on || undefined}>
      <Toggle on={on} label={label} text={text} onChange={() => void switchRule(lab, rule.id)} />
      <div>
        <h3 id={label} className={styles.title}>
          {said?.title ?? rule.id}
          {!on && <span className={styles.off}>{strings.off}</span>}
        </h3>
        <p id={text}>
          <GlossaryText text={said?.text ?? ''} />
        </p>
        <p className={styles.source}>
          <Citation text={rule.source} />
          {rule.guards.length > 0 && <> · {strings.guards} </>}
          {rule.guards.map((property, index) => (
            <span key={property}>
              {index > 0 && (isUnspaced(strings.guards) ? '、' : ', ')}
              <button
                type="button"
                className={`${controls.link} ${styles.link}`}
                onClick={() => lab.screen.drawers.setState({ tab: 'laws', item: { kind: 'law', id: property } })}
              >
                {protocolStrings.properties[property]?.title ?? property}
              </button>
            </span>
          ))}
          <button
            type="button"
            className={`${controls.button} ${styles.compare}`}
            aria-describedby={label}
            onClick={() => lab.openDialog({ type: 'compare', rule: rule.id })}
          >
            {strings.compare}
          </button>
        </p>
      </div>
    </li>
  );
}
