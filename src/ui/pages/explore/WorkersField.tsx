import { exploration, MAX_WORKERS, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { CountField } from './CountField.tsx';
import { exploreStrings } from './strings/en.ts';

export function WorkersField({ workers }: Pick<ExploreDraft, 'workers'>) {
  const strings = useStrings(exploreStrings);
  return (
    <CountField
      label={strings.workers}
      value={workers}
      min={1}
      max={MAX_WORKERS}
      change={(count) => exploration.change({ workers: count })}
    />
  );
}
