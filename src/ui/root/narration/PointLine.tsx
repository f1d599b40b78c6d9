/** A scenario whose clients never stop has no conclusion, so its point appears under the rounds that follow its end. */
import { useMemo } from 'react';
import { withLabel } from '#base/prose.ts';
import { hasWorkload } from '#model/clients.ts';
import type { Round } from '#model/story/story.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { narrationStrings } from './strings/en.ts';

export function PointLine({ round: { from, to, at } }: { readonly round: Round }) {
  const { conclusion } = useStrings(narrationStrings);
  const reading = useReading();
  const branch = useLabState((state) => state.branch);
  const isFree = useControl(({ mode }) => mode.kind === 'free');
  const point = useMemo(() => {
    const world = branch.moments[from - 1]?.world;
    const isEndless = world && branch.scenario.clients.some((client) => hasWorkload(world, client));
    return isFree && isEndless ? reading?.point(branch, to) : null;
  }, [reading, branch, from, to, isFree]);
  return point && at > point.until && <p data-line="hint">{withLabel(conclusion, point.text)}</p>;
}
