/** Every law of what is searched: broken or not, and what a search should come across, seen or not. */
import { CircleDashed, TimerOff } from 'lucide-react';
import { memo } from 'react';
import type { Job } from '#app/explore/job.ts';
import { isTried } from '#app/explore/property-strings.ts';
import type { Exhibit, Law } from '#model/plugin.ts';
import type { LawStatus } from '#ui/panels/properties/property-status.ts';
import { LawIcon } from '#ui/panels/properties/PropertyIcon.tsx';
import { useLabState, useWords } from '#ui/use-lab.ts';
import styles from './explore.module.css';
import { searchWords } from './strings/strings.ts';

export function LawList({
  job: { request, finding, sighted, figures, cases },
  exhibit,
}: {
  readonly job: Job;
  readonly exhibit: Exhibit;
}) {
  const words = useWords(searchWords);
  const said = useLabState(({ language }) => exhibit.words[language].laws);
  const holds = figures.kind === 'explore' && figures.complete ? words.proven : words.holds;
  /** null: it is not known whether it holds. */
  const standingOf = (law: Law): readonly [state: LawStatus['state'] | null, text: string] => {
    const { name, kind } = law;
    if (!isTried(law, request.kind)) return [null, words.notTried];
    if (kind === 'sometimes') return sighted.includes(name) ? ['sighted', words.seen] : ['unseen', words.unseen];
    if (finding?.law === name) return ['broken', words.broken];
    const tried = cases[name];
    return tried === undefined ? [null, words.nothingToJudge] : ['holds', holds(tried)];
  };
  return (
    <section>
      <h3 className={styles.heading}>{words.laws}</h3>
      <ul className={styles.laws}>
        {exhibit.laws.map((law) => {
          const [state, text] = standingOf(law);
          return <LawRow key={law.name} law={law} said={said[law.name]} state={state} text={text} />;
        })}
      </ul>
    </section>
  );
}

interface RowProps {
  readonly law: Law;
  readonly said: { readonly title: string; readonly text: string } | undefined;
  readonly state: LawStatus['state'] | null;
  readonly text: string;
}

const LawRow = memo(function LawRow({ law, said, state, text }: RowProps) {
  const Untried = law.timed === true ? TimerOff : CircleDashed;
  return (
    <li data-state={state} title={said?.text}>
      {state === null ? <Untried size={15} className={styles.untried} aria-hidden /> : <LawIcon state={state} />}
      <span>{said?.title ?? law.name}</span>
      <span className={styles.soft}>{text}</span>
    </li>
  );
});
