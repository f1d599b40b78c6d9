import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { useNow } from './now.ts';

/** Returns a function that replaces the ids of operations in a checker's sentence with their names. */
export function useOperationNames(): (text: string) => string {
  const { branch, cursor } = useNow();
  const language = useLabState((state) => state.language);
  return (text) => nameOperations(text, branch, cursor, language);
}
