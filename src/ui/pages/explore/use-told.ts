import { useEffect, useState } from 'react';
import type { Finding } from '#app/tool-pages/explore/job.ts';
import type { ToldFinding } from '#app/tool-pages/explore/tell-finding.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

/** A narrated run, or the reason why there is none yet. */
export type Told = ToldFinding | 'shrinking' | 'replaying' | 'failed';

export function useTold(plugin: ProtocolPlugin | null, trace: Trace | null, finding: Finding | null): Told {
  const language = useLabState((state) => state.language);
  const [latest, setLatest] = useState<{ readonly trace: Trace; readonly told: Told } | null>(null);
  useEffect(() => {
    let isWanted = true;
    if (plugin !== null && trace !== null && !finding?.shrinking)
      void import('#app/tool-pages/explore/tell-finding.ts')
        .then(({ tellFinding }) => tellFinding(plugin, trace, finding, language))
        .catch((error: unknown): Told => {
          reportError(error);
          return 'failed';
        })
        .then((told) => isWanted && setLatest({ trace, told }));
    return () => {
      isWanted = false;
    };
  }, [plugin, trace, finding, language]);
  if (finding?.shrinking) return 'shrinking';
  return latest?.trace === trace ? latest.told : 'replaying';
}
