/** Lists the lines of a typed plan that probably do not do what their author meant. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import styles from './PlanWarnings.module.css';
import { useIdleWarnings, usePlanWarnings } from './use-plan-warnings.ts';

export function PlanWarnings({ plugin, scenario }: { readonly plugin: ProtocolPlugin; readonly scenario: Scenario }) {
  return [...usePlanWarnings(plugin, scenario), ...useIdleWarnings(plugin, scenario)].map((text, at) => (
    <p key={at} role="status" className={styles.warning}>
      {text}
    </p>
  ));
}
