import { Play } from 'lucide-react';
import { useState } from 'react';
import type { RunEvidence } from '#app/learn/claims/claim.ts';
import { runsOf, type ClaimId } from '#app/learn/claims/claims.ts';
import { planOf, playEvidence } from '#app/learn/claims/evidence.ts';
import { claimStrings } from '#app/learn/claims/strings/en.ts';
import { inSlices } from '#app/run/slices.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { traceUntil } from '#model/trace.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './claims.module.css';
import { claimCardStrings } from './strings/en.ts';

/**
 * Opens one of a myth's runs at the event that disproves the myth. Rejects if the run's code cannot be loaded, and
 * leaves the screen unchanged.
 */
async function openClaimRun(lab: Lab, id: ClaimId, run: string): Promise<void> {
  const [, evidence] = runsOf(id).find(([name]) => name === run)!;
  if ('protocol' in evidence) return openRun(lab, id, run, evidence);
  const { openPlan } = await import('#app/tool-pages/placement/placement-store.ts');
  openPlan(planOf(evidence));
  lab.openDialog({ type: 'placement' });
}

async function openRun(lab: Lab, id: ClaimId, run: string, evidence: RunEvidence): Promise<void> {
  const source = plugins().find(({ name }) => name === evidence.protocol)!;
  const coming = source.load().then((plugin) => inSlices(playEvidence(plugin, evidence)));
  // `allSettled` makes the loading notice disappear after a failure too.
  if ((await lab.fetched(source.name, Promise.allSettled([coming]))) === null) return;
  const branch = await coming;
  const { language } = lab.store.getState();
  const { claim, runs } = claimStrings[language][id];
  // A run keeps its provenance if the same scenario is opened again, but the picker must open it without the myth.
  const scenario = { ...branch.scenario };
  const seq = branch.moments.length - 1;
  const about = claimCardStrings[language].about(claim, runs[run]!.shows);
  controllerOf(lab).enter();
  await lab.openShared(
    branch.plugin,
    {
      trace: traceUntil(scenario, [], seq),
      position: seq,
      checksum: null,
      about,
      provenance: { claim: { id, run, seq } },
    },
    null,
  );
}

/**
 * Opens one of a myth's runs. The button reports failures itself, because the page covers the lab's notices. `current`
 * is true if that run is on screen.
 */
export function RunButton({
  id,
  run,
  current = false,
}: {
  readonly id: ClaimId;
  readonly run: string;
  readonly current?: boolean;
}) {
  const lab = useLab();
  const strings = useStrings(claimCardStrings);
  const { title } = useStrings(claimStrings)[id].runs[run]!;
  const [failed, setFailed] = useState(false);
  const open = (): void => {
    setFailed(false);
    openClaimRun(lab, id, run).catch(() => setFailed(true));
  };
  return (
    <>
      <button
        type="button"
        className={`${controls.button} ${styles.run}`}
        aria-label={strings.open(title)}
        aria-current={current}
        onClick={open}
      >
        <Play size={13} aria-hidden />
        {title}
      </button>
      {failed && (
        <p className={styles.failed} role="alert">
          {strings.notLoaded}
        </p>
      )}
    </>
  );
}
