/** The descriptions of all subjects, which are fetched once. */
import { useEffect, useState } from 'react';
import { describeSubjects } from '#app/site/subjects/subjects.ts';
import type { Subject } from '#model/subject.ts';
import { plugins } from './plugins.ts';

let loaded: readonly Subject[] = [];

export async function loadSubjects(): Promise<readonly Subject[]> {
  loaded = await describeSubjects(plugins());
  return loaded;
}

/** Empty until the descriptions have loaded. A page's route waits for `loadSubjects`, so that it has them at once. */
export function useSubjects(): readonly Subject[] {
  const [subjects, setSubjects] = useState(loaded);
  useEffect(() => {
    // The menus that use this hook also work without the descriptions.
    if (subjects.length === 0) loadSubjects().then(setSubjects, () => undefined);
  }, [subjects]);
  return subjects;
}
