/** Every law of the paper, judged at the moment on screen: tick or cross, what exactly went wrong, and the way there. */
import { useCatalogue, useLab, useLabState, useWords } from '#ui/use-lab.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import { Citation } from '#ui/references/Citation.tsx';
import { SearchLinks } from '#ui/panels/rules/ExploreLinks.tsx';
import { operationsIn, ToOperations } from '#ui/panels/clients/ToOperations.tsx';
import { useNow, type Now } from '#ui/panels/now.ts';
import { useFound } from '#ui/panels/use-found.ts';
import { panelWords } from '#ui/panels/strings/strings.ts';
import { lawStatuses, type LawStatus } from './property-status.ts';
import { LawIcon } from './PropertyIcon.tsx';
import styles from './Properties.module.css';

export function Laws() {
  const { laws: words } = useWords(panelWords);
  const now = useNow();
  const all = lawStatuses(now);
  const always = all.filter(({ law }) => law.kind === 'always');
  const holding = always.filter(({ state }) => state === 'holds').length;
  return (
    <div className={styles.laws}>
      <p className={styles.summary}>{words.summary(holding, always.length)}</p>
      <SearchLinks />
      <ul className={styles.list}>
        {all.map((standing) => (
          <LawItem key={standing.law.name} standing={standing} now={now} />
        ))}
      </ul>
    </div>
  );
}

function LawItem({
  standing: { law, state, verdict },
  now: { cursor, history },
}: {
  readonly standing: LawStatus;
  readonly now: Now;
}) {
  const { laws: words } = useWords(panelWords);
  const catalogue = useCatalogue();
  const said = catalogue.laws[law.name];
  const later = useLabState(({ branch, length }) =>
    verdict === null
      ? (branch.judgements[length - 1]!.broken.find((known) => known.law === law.name)?.seq ?? null)
      : null,
  );
  return (
    <li {...useFound('law', law.name)} className={styles.law} data-state={state}>
      <LawIcon state={state} />
      <div>
        <h3 className={styles.title}>
          {said?.title ?? law.name} <span className={styles.state}>{words[state]}</span>
        </h3>
        <p>
          <GlossaryText text={said?.text ?? ''} />
        </p>
        {state === 'broken' && verdict !== null && <p className={styles.violation}>{said?.violation(verdict.terms)}</p>}
        {verdict !== null && <ToOperations history={history} ops={operationsIn(verdict.terms, history)} />}
        <p className={styles.source}>
          <Citation text={law.source} />
          {verdict !== null && verdict.seq !== cursor && (
            <Go seq={verdict.seq}>{state === 'broken' ? words.brokenAt(verdict.seq) : words.sightedAt(verdict.seq)}</Go>
          )}
          {later !== null && <Go seq={later}>{words.brokenLater(later)}</Go>}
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
      <button type="button" className={styles.go} onClick={() => lab.seek(seq)}>
        {children}
      </button>
    </>
  );
}
