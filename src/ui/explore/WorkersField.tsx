import { searching, type SearchDraft } from '#app/explore/explore.ts';
import { useWords } from '#ui/use-lab.ts';
import { CountField } from './CountField.tsx';
import { searchWords } from './strings/strings.ts';

const MOST = 16;

export function WorkersField({ workers }: Pick<SearchDraft, 'workers'>) {
  const words = useWords(searchWords);
  return (
    <CountField
      label={words.workers}
      value={workers}
      min={1}
      max={MOST}
      change={(count) => searching.change({ workers: count })}
    />
  );
}
