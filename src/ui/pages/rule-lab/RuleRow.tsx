/** One rule, the property that is violated without it, and the buttons that show or find such a run. */
import { Play, Radar } from 'lucide-react';
import { useId } from 'react';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import type { Lab } from '#app/lab.ts';
import { watchViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { joinPhrases, joinSentences } from '#base/prose.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { Citation } from '#ui/shared/references/Citation.tsx';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import type { Row } from './rows.ts';
import styles from './rule-lab.module.css';
import { ruleLabStrings } from './strings/en.ts';

/** Immediately starts a search with one rule switched off, using the method that found the known violation. */
function searchFor(
  lab: Lab,
  plugin: ProtocolPlugin,
  { protocol, id, violation }: Pick<Row, 'protocol' | 'id' | 'violation'>,
): void {
  exploration.turnTo(protocol, [id]);
  exploration.change({ kind: violation?.found === 'search' ? 'explore' : 'fuzz' });
  lab.openDialog({ type: 'search' });
  void exploration.start(plugin);
}

export function RuleRow({ row, plugin }: { readonly row: Row; readonly plugin: ProtocolPlugin }) {
  const lab = useLab();
  const strings = useStrings(ruleLabStrings);
  const title = useId();
  const { violation, violated } = row;
  const others = row.guards.filter((property) => property !== violated);
  return (
    <li className={styles.row} aria-labelledby={title}>
      <div>
        <h3 id={title} className={styles.title}>
          {row.title}
        </h3>
        <p className={styles.text}>{row.text}</p>
        <p className={styles.source}>
          <Citation text={row.source} />
        </p>
      </div>
      <div className={styles.properties}>
        <span className={styles.label}>{strings.property}</span>
        <span>{violated}</span>
        {others.length > 0 && <span className={styles.soft}>{joinSentences([strings.also, joinPhrases(others)])}</span>}
      </div>
      <div className={styles.actions}>
        {violation !== null && (
          <button
            type="button"
            className={controls.button}
            title={row.scenario === null ? strings.events(violation.events) : strings.scenario(row.scenario)}
            aria-label={strings.watchNamed(row.title)}
            onClick={() => void watchViolation(lab, plugins(), plugin, violation)}
          >
            <Play size={14} aria-hidden />
            {strings.watch}
          </button>
        )}
        <button
          type="button"
          className={controls.plain}
          aria-label={strings.searchNamed(row.title)}
          onClick={() => searchFor(lab, plugin, row)}
        >
          <Radar size={14} aria-hidden />
          {strings.searchNow}
        </button>
      </div>
    </li>
  );
}
