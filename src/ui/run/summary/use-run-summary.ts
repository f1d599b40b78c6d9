/** Summarises the branch on screen, as far as it has been played. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { handoutOf, runOnScreen, type Remark } from '#app/play/handout.ts';
import { summariseBranch } from '#app/play/summary/summarise-branch.ts';
import { sitesIn } from '#model/sites.ts';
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
    const { plugin, moments } = branch;
    const last = Math.min(length, moments.length - 1);
    const sites = sitesIn(moments[last]!.world.network);
    return {
      ...summariseBranch(branch, last, language),
      remarks: remarks.flatMap(({ place, text }) => (place ? [{ at: place.at, text }] : [])),
      describeLeader(leader, epoch) {
        const term = `${plugin.strings[language].epoch} ${plugin.epochKey?.(epoch) ?? epoch}`;
        return sites === null ? term : `${sites.of[leader]} · ${term}`;
      },
      strings,
    };
  }, [branch, length, language, remarks, strings]);
  return { content, remarks };
}
