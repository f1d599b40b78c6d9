/** Which scenarios ask the reader something or give something to do: lists mark them. */
import { useEffect, useState } from 'react';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

const NONE: ReadonlySet<string> = new Set();

/** Their names; none until the guides have come. null: the list is not open. */
export function useInteractiveScenarios(plugin: ProtocolPlugin | null): ReadonlySet<string> {
  const language = useLabState((state) => state.language);
  const [names, setNames] = useState(NONE);
  useEffect(() => {
    let stays = true;
    void plugin?.guides?.().then(({ [language]: guides }) => {
      const asking = Object.entries(guides).filter(
        ([, { question, tasks }]) => question !== undefined || tasks.length > 0,
      );
      if (stays) setNames(new Set(asking.map(([name]) => name)));
    });
    return () => {
      stays = false;
    };
  }, [plugin, language]);
  return names;
}
