/** One protocol of the list: its running picture, its promise, what it survives and what it does not, its scenarios. */
import { Check, ChevronDown, X } from 'lucide-react';
import { useId, useState, type ReactNode } from 'react';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { useInteractiveScenarios } from '#ui/run/guide/use-interactive-scenarios.ts';
import { guideStrings } from '#ui/run/guide/strings/strings.ts';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { violatesWithoutRule } from '#ui/shared/without-rule.ts';
import controls from '#ui/shared/theme/controls.module.css';
import styles from './home.module.css';
import { Picture } from './Picture.tsx';
import { homeStrings } from './strings/strings.ts';

export function Card({
  plugin,
  paused,
  current,
  open,
}: {
  readonly plugin: ProtocolPlugin;
  readonly paused: boolean;
  readonly current: boolean;
  readonly open: (scenarioId?: string) => void;
}) {
  const strings = useStrings(homeStrings);
  const protocolStrings = useLabState(({ language }) => plugin.strings[language]);
  const title = useId();
  const { scenarios } = plugin;
  const first = scenarios[0]!;
  const titleOf = (id: string) => protocolStrings.scenarios[id]?.title ?? id;
  const { servers, clients } = first.scenario;
  return (
    <article className={styles.card} aria-labelledby={title} data-current={current}>
      <Picture
        plugin={plugin}
        preset={first}
        paused={paused}
        label={strings.picture(protocolStrings.name, servers.length, clients.length, titleOf(first.id))}
      />
      <div className={styles.body}>
        <div className={styles.row}>
          <h3 id={title} className={styles.name}>
            {protocolStrings.name}
          </h3>
          {current && <span className={page.chip}>{strings.onScreen}</span>}
          <button
            type="button"
            className={controls.primary}
            aria-label={strings.openNamed(protocolStrings.name)}
            onClick={() => open()}
          >
            {strings.open}
          </button>
        </div>
        <p className={styles.promise}>{protocolStrings.promise}</p>
        <Lines
          title={strings.survives}
          lines={protocolStrings.survives}
          icon={<Check className={styles.good} size={14} aria-hidden />}
        />
        <Lines
          title={strings.fails}
          lines={protocolStrings.fails}
          icon={<X className={styles.bad} size={14} aria-hidden />}
        />
        <Scenarios plugin={plugin} open={open} />
      </div>
    </article>
  );
}

function Scenarios({ plugin, open }: { readonly plugin: ProtocolPlugin; readonly open: (scenarioId: string) => void }) {
  const strings = useStrings(homeStrings);
  const { handsOn } = useStrings(guideStrings);
  const { scenarios } = plugin;
  const protocolStrings = useStrings(plugin.strings);
  const [opened, setOpened] = useState(false);
  const asking = useInteractiveScenarios(opened ? plugin : null);
  return (
    <details className={styles.scenarios} onToggle={() => setOpened(true)}>
      <summary>
        <ChevronDown size={14} aria-hidden />
        {strings.scenarios(scenarios.length)}
      </summary>
      <ul>
        {scenarios.map(({ id, scenario, violates }) => (
          <li key={id}>
            <button
              type="button"
              className={styles.scenario}
              title={protocolStrings.scenarios[id]?.watch}
              onClick={() => open(id)}
            >
              {protocolStrings.scenarios[id]?.title ?? id}
              {asking.has(id) && <span className={controls.badge}>{handsOn}</span>}
              {violatesWithoutRule({ scenario, violates }) && (
                <span className={controls.warningBadge}>{strings.breaks}</span>
              )}
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Lines({
  title,
  lines,
  icon,
}: {
  readonly title: string;
  readonly lines: readonly string[];
  readonly icon: ReactNode;
}) {
  return (
    <section className={styles.lines}>
      <h4>{title}</h4>
      <ul>
        {lines.map((line) => (
          <li key={line}>
            {icon}
            {line}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Until its code has come, or where it has not. */
export function EmptyCard({
  name,
  failed,
  retry,
}: {
  readonly name: string;
  readonly failed: boolean;
  readonly retry: () => void;
}) {
  const strings = useStrings(homeStrings);
  const title = useId();
  return (
    <article className={styles.card} aria-labelledby={title} aria-busy={!failed}>
      <div className={styles.picture} />
      <div className={styles.body}>
        <h3 id={title} className={styles.name}>
          {name}
        </h3>
        <p className={styles.promise} role={failed ? 'alert' : undefined}>
          {failed ? strings.failed : strings.coming}
        </p>
        {failed && (
          <button type="button" className={controls.button} onClick={retry}>
            {strings.again}
          </button>
        )}
      </div>
    </article>
  );
}
