/** Every property of the paper, checked at the moment on screen: tick or cross, what exactly went wrong, and the way there. */
import controls from '#ui/shared/theme/controls.module.css';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { Citation } from '#ui/shared/references/Citation.tsx';
import { ExploreLinks } from '#ui/run/panels/rules/ExploreLinks.tsx';
import { operationsIn, ToOperations } from '#ui/run/panels/clients/ToOperations.tsx';
import { useNow, type Now } from '#ui/run/now.ts';
import { useFound } from '#ui/run/panels/use-found.ts';
import { panelStrings } from '#ui/run/panels/strings/strings.ts';
import { propertyStatuses, type PropertyStatus } from './property-status.ts';
import { PropertyIcon } from './PropertyIcon.tsx';
import styles from './Properties.module.css';

export function Properties() {
  const { properties: strings } = useStrings(panelStrings);
  const now = useNow();
  const all = propertyStatuses(now);
  const always = all.filter(({ property }) => property.kind === 'always');
  const holding = always.filter(({ state }) => state === 'holds').length;
  return (
    <div className={styles.properties}>
      <p className={styles.summary}>{strings.summary(holding, always.length)}</p>
      <ExploreLinks />
      <ul className={styles.list}>
        {all.map((standing) => (
          <PropertyItem key={standing.property.name} standing={standing} now={now} />
        ))}
      </ul>
    </div>
  );
}

function PropertyItem({
  standing: { property, state, verdict },
  now: { cursor, history },
}: {
  readonly standing: PropertyStatus;
  readonly now: Now;
}) {
  const { properties: strings } = useStrings(panelStrings);
  const protocolStrings = useProtocolStrings();
  const said = protocolStrings.properties[property.name];
  const later = useLabState(({ branch, length }) =>
    verdict === null
      ? (branch.checkStates[length - 1]!.violated.find((known) => known.property === property.name)?.seq ?? null)
      : null,
  );
  return (
    <li {...useFound('law', property.name)} className={styles.property} data-state={state}>
      <PropertyIcon state={state} />
      <div>
        <h3 className={styles.title}>
          {said?.title ?? property.name} <span className={styles.state}>{strings[state]}</span>
        </h3>
        <p>
          <GlossaryText text={said?.text ?? ''} />
        </p>
        {state === 'broken' && verdict !== null && (
          <p className={styles.violation}>{said?.violation(verdict.params)}</p>
        )}
        {verdict !== null && <ToOperations history={history} ops={operationsIn(verdict.params, history)} />}
        <p className={styles.source}>
          <Citation text={property.source} />
          {verdict !== null && verdict.seq !== cursor && (
            <Go seq={verdict.seq}>
              {state === 'broken' ? strings.violatedAt(verdict.seq) : strings.sightedAt(verdict.seq)}
            </Go>
          )}
          {later !== null && <Go seq={later}>{strings.violatedLater(later)}</Go>}
        </p>
      </div>
    </li>
  );
}

function Go({ seq, children }: { readonly seq: number; readonly children: string }) {
  const lab = useLab();
  return (
    <>
      {' '}
      ·{' '}
      <button type="button" className={`${controls.link} ${styles.go}`} onClick={() => lab.seek(seq)}>
        {children}
      </button>
    </>
  );
}
