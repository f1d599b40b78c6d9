/** Summarises the branch on screen, as far as it has been played. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { lostAt } from '#app/narration/verdicts/verdict.ts';
import { handoutOf, runOnScreen, type Remark } from '#app/play/handout.ts';
import { describeRun } from '#app/play/summary/run-summary.ts';
import { violatedAt } from '#app/run/branch.ts';
import { findsLostWrites } from '#checks/lost-writes.ts';
import { findPeriods } from '#checks/summary/periods.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import type { PictureContent } from './picture.ts';
import { summaryViewStrings } from './strings/en.ts';

const NO_REMARKS: readonly Remark[] = [];

export function useRunSummary(): { readonly content: PictureContent; readonly remarks: readonly Remark[] } {
  const lab = useLab();
  const { picture: strings } = useStrings(summaryViewStrings);
  const { branch, length, language } = useLabState(({ branch, length, language }) => ({ branch, length, language }));
  const remarks = useStore(handoutOf(lab), () => runOnScreen(lab)?.remarks ?? NO_REMARKS);
  const content = useMemo((): PictureContent => {
    const { plugin, scenario } = branch;
    const moments = branch.moments.slice(0, length + 1);
    const last = moments.length - 1;
    const run = findPeriods(plugin, scenario, moments);
    const lostWrites = findsLostWrites(plugin) ? lostAt(branch, last).length : null;
    const sites = moments[last]!.world.network.zones;
    return {
      run,
      summary: describeRun(scenario, run, { lostWrites, isViolated: violatedAt(branch, last) }, language),
      remarks: remarks.flatMap(({ place, text }) => (place ? [{ at: place.at, text }] : [])),
      describeLeader(leader, epoch) {
        const term = `${plugin.strings[language].epoch} ${plugin.epochKey?.(epoch) ?? epoch}`;
        return sites === undefined ? term : `${sites.of[leader]} · ${term}`;
      },
      strings,
    };
  }, [branch, length, language, remarks, strings]);
  return { content, remarks };
}
