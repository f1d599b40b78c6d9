/** The protocol's safety rules, each with its switch: the quickest way to learn what a rule is for is to run without it. */
import { useId } from 'react';
import type { Rule } from '#model/plugin.ts';
import { openPartOf } from '#ui/open-part.ts';
import { useCatalogue, useLab, useLabState, useWords } from '#ui/use-lab.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import { Citation } from '#ui/references/Citation.tsx';
import { useFound } from '#ui/panels/use-found.ts';
import { panelWords } from '#ui/panels/strings/strings.ts';
import { SearchLinks } from './ExploreLinks.tsx';
import styles from './Rules.module.css';
import { Settings } from './Settings.tsx';
import { switchRule } from './switch-rule.ts';
import { Toggle } from './Toggle.tsx';

export function Rules() {
  const { rules: words } = useWords(panelWords);
  const rules = useLabState(({ exhibit }) => exhibit.rules);
  return (
    <div className={styles.rules}>
      <h2 className={styles.heading}>{words.rules}</h2>
      <p className={styles.soft}>{rules.length === 0 ? words.none : words.intro}</p>
      <SearchLinks />
      <ul className={styles.list}>
        {rules.map((rule) => (
          <RuleItem key={rule.id} rule={rule} />
        ))}
      </ul>
      <h2 className={styles.heading}>{words.settings}</h2>
      <Settings />
    </div>
  );
}

function RuleItem({ rule }: { readonly rule: Rule }) {
  const lab = useLab();
  const { rules: words } = useWords(panelWords);
  const catalogue = useCatalogue();
  const scenario = useLabState(({ branch }) => branch.scenario);
  const [label, text] = [useId(), useId()];
  const on = !scenario.off.includes(rule.id);
  const said = catalogue.rules[rule.id];
  return (
    <li {...useFound('rule', rule.id)} className={styles.rule} data-off={!on || undefined}>
      <Toggle on={on} label={label} text={text} onChange={() => void switchRule(lab, rule.id)} />
      <div>
        <h3 id={label} className={styles.title}>
          {said?.title ?? rule.id}
          {!on && <span className={styles.off}>{words.off}</span>}
        </h3>
        <p id={text}>
          <GlossaryText text={said?.text ?? ''} />
        </p>
        <p className={styles.source}>
          <Citation text={rule.source} />
          {rule.guards.length > 0 && <> · {words.guards} </>}
          {rule.guards.map((law, index) => (
            <span key={law}>
              {index > 0 && ', '}
              <button
                type="button"
                className={styles.link}
                onClick={() => openPartOf(lab).setState({ tab: 'laws', item: { kind: 'law', id: law } })}
              >
                {catalogue.laws[law]?.title ?? law}
              </button>
            </span>
          ))}
        </p>
      </div>
    </li>
  );
}
