/** Opens a lesson or a run that needs one of these rules, or else the search for one. The table of runs is large, so load this lazily. */
import { Play, Radar } from 'lucide-react';
import { COURSE } from '#app/learn/course/course.ts';
import type { RuleOff } from '#app/narration/rules/rules-off.ts';
import { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { visitViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { openNext } from '#ui/run/guide/open-next.ts';
import { openSearch } from '#ui/run/panels/rules/ExploreLinks.tsx';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import own from './Conclusion.module.css';
import { focusNextRound } from './focus-next-round.ts';

export function ViolationButton({ rules }: { readonly rules: readonly RuleOff[] }) {
  const lab = useLab();
  const { watchFailure, whyNeeded } = useStrings(rulesOffStrings);
  const { search } = useStrings(drawerStrings).rules;
  const name = useLabState(({ plugin }) => plugin.protocol.name);
  const known = VIOLATIONS.find(({ protocol, rule }) => protocol === name && rules.some(({ id }) => id === rule));
  const lesson = COURSE.find(
    ({ opens, explains }) => opens?.startsWith(`${name}/`) && rules.some(({ id }) => id === explains),
  );
  const Icon = known === undefined ? Radar : Play;
  return (
    <button
      type="button"
      className={own.experiment}
      onClick={(event) => {
        if (lesson !== undefined) return openNext(lab, `#lesson=${lesson.id}`);
        if (known === undefined) return openSearch(lab);
        focusNextRound(event);
        void visitViolation(lab, plugins(), known);
      }}
    >
      <Icon size="1em" aria-hidden />
      <b>{known === undefined ? search : watchFailure}</b> <span>{whyNeeded}</span>
    </button>
  );
}
