/** Lists the protocol's properties: whether each is violated, and whether each expected situation has been seen. */
import { CircleDashed, TimerOff } from 'lucide-react';
import { memo } from 'react';
import { isTried } from '#app/tool-pages/explore/job.ts';
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import type { Property } from '#model/property.ts';
import { PropertyIcon, type IconState } from '#ui/run/panels/properties/PropertyIcon.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import type { JobProps } from './job-props.ts';
import { exploreStrings } from './strings/en.ts';

export function PropertyList({ job, plugin }: JobProps) {
  const { request, finding, sighted, figures, cases } = job;
  const results = jobResults(plugin, job);
  const { states } = useStrings(outcomeStrings);
  const strings = useStrings(exploreStrings);
  const said = useLabState(({ language }) => plugin.strings[language].properties);
  const holds = figures.kind === 'explore' && figures.complete ? strings.proven : strings.holds;
  /** The state is null if it is unknown whether the property holds. */
  const standingOf = (property: Property): readonly [state: IconState | null, text: string] => {
    const { name, kind } = property;
    if (!isTried(property, request.kind)) return [null, strings.notTried];
    if (kind === 'sometimes') return sighted.includes(name) ? ['sighted', strings.seen] : ['unseen', strings.unseen];
    if (finding?.property === name) return ['violated', strings.broken];
    const { state } = results.find((result) => result.name === name)!;
    if (state === 'failed-not-guaranteed' || state === 'not-applicable') return [state, states[state]];
    const tried = cases[name];
    return tried === undefined ? [null, strings.nothingToJudge] : ['holds', holds(tried)];
  };
  return (
    <ul className={styles.checks}>
      {plugin.properties.map((property) => {
        const [state, text] = standingOf(property);
        return (
          <PropertyRow key={property.name} property={property} said={said[property.name]} state={state} text={text} />
        );
      })}
    </ul>
  );
}

interface RowProps {
  readonly property: Property;
  readonly said: { readonly title: string; readonly text: string } | undefined;
  readonly state: IconState | null;
  readonly text: string;
}

const PropertyRow = memo(function PropertyRow({ property, said, state, text }: RowProps) {
  const Untried = property.timed === true ? TimerOff : CircleDashed;
  return (
    <li data-state={state} title={said?.text}>
      {state === null ? <Untried size={15} className={styles.soft} aria-hidden /> : <PropertyIcon state={state} />}
      <div>
        {said?.title ?? property.name}
        <p className={styles.soft}>{text}</p>
      </div>
    </li>
  );
});
