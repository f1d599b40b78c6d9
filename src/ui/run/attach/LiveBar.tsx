/** The bar above a live run: the position relative to the programs, the client controls and the active faults. */
import { X } from 'lucide-react';
import { commandToEnd, isSteerable, type LiveState } from '#app/run/live-state.ts';
import { violatedAt } from '#app/run/branch.ts';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import { saveFile } from '#ui/shared/files.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './attached.module.css';
import { Divergence } from './Divergence.tsx';
import { State, type StateProps } from './State.tsx';
import { useLive } from '#ui/shared/hooks/use-live.ts';
import { attachedStrings } from './strings/en.ts';

/** Offers a rerun when the user acts at an earlier event, which the processes have already passed. */
function RerunDialog({ offer: { seq, commands } }: { readonly offer: NonNullable<LiveState['offer']> }) {
  const { offer: strings } = useStrings(attachedStrings);
  const { follower, live } = useLive();
  const seconds = Math.max(1, Math.round(follower.run.current.moments[seq]!.world.now / 1_000));
  return (
    <DialogFrame
      title={strings.title}
      text={strings.text(seq, seconds)}
      submit={() => void follower.rerun(seq, commands)}
      submitLabel={strings.rerun}
      close={() => follower.run.change({ offer: null })}
      alternative={
        live.end === null && (
          <button type="button" className={controls.button} onClick={() => void follower.doNow(commands)}>
            {strings.now}
          </button>
        )
      }
    >
      <p className={styles.commands}>
        {strings.what} <code>{commands.join('; ')}</code>
      </p>
    </DialogFrame>
  );
}

const VERDICT_TONES = { pass: 'good', fail: 'bad', undecided: 'unknown' } as const;

export function LiveBar() {
  const strings = useStrings(attachedStrings);
  const { live } = useLive();
  const canAct = isSteerable(live) && live.end === null;
  return (
    <>
      <section className={styles.bar} aria-label={strings.bar}>
        <State {...useStateText()} />
        {live.rerun !== null && (
          <progress value={live.rerun.reached} max={live.rerun.until} aria-label={strings.rerunHere} />
        )}
        <Ways />
        {canAct && <Standing />}
        {canAct && <Clients />}
      </section>
      {live.divergence !== null && <Divergence key={live.generation} divergence={live.divergence} />}
      {live.offer !== null && <RerunDialog offer={live.offer} />}
    </>
  );
}

function useStateText(): StateProps {
  const { states } = useStrings(attachedStrings);
  const { follower, live } = useLive();
  const { run } = follower;
  const { branchId, isViolation, behind } = useLabState(({ branch, branchId, cursor, time }) => ({
    branchId,
    isViolation: cursor > 0 && violatedAt(branch, cursor) && !violatedAt(branch, cursor - 1),
    behind: live.isFollowing ? 0 : Math.round((run.present() - time) / 100) / 10,
  }));
  if (live.end === 'closed') return { tone: 'bad', text: states.ended(live.end) };
  if (!live.isConnected) return { tone: 'bad', text: states.lost };
  if (live.rerun !== null) return { tone: 'busy', text: states.rerun(live.rerun.reached, live.rerun.until) };
  if (branchId !== live.branchId) return { tone: 'past', text: states.earlierBranch };
  if (live.end !== null) return { tone: 'bad', text: states.ended(live.end) };
  if (!live.isFollowing) return { tone: 'past', text: states.past(run.isGoing, behind) };
  if (run.isGoing) return { tone: 'live', text: states.live };
  if (isViolation) return { tone: 'bad', text: states.violated };
  if (live.verdict === null) return { tone: 'stopped', text: states.stopped };
  const { state, summary } = live.verdict;
  return { tone: VERDICT_TONES[state], text: states.verdicts[state](summary) };
}

/** The buttons that return to the present, or rerun the programs to an earlier event. */
function Ways() {
  const strings = useStrings(attachedStrings);
  const { follower, live } = useLive();
  const { lab, run } = follower;
  const isCurrent = useLabState(({ branchId }) => branchId === live.branchId);
  if (live.rerun !== null) return null;
  const isAway = !live.isFollowing;
  const isOver = !live.isConnected || live.end !== null;
  if (!isAway && !isOver) return null;
  return (
    <div className={styles.group}>
      {isAway && isSteerable(live) && isCurrent && (
        <Button title={strings.rerunHint} onClick={() => void follower.rerun(lab.store.getState().cursor)}>
          {strings.rerunHere}
        </Button>
      )}
      {isAway && run.isGoing && <Button onClick={() => void follower.command('stop')}>{strings.stop}</Button>}
      {isAway && <Button onClick={() => follower.toPresent()}>{strings.toPresent}</Button>}
      {isOver && <Button onClick={() => void saveFile(lab)}>{strings.save}</Button>}
    </div>
  );
}

function Standing() {
  const { standing: strings } = useStrings(attachedStrings);
  const { follower, live } = useLive();
  if (live.standing.length === 0) return null;
  return (
    <div className={styles.group} role="group" aria-label={strings.label}>
      {[...new Set(live.standing)].map((fault) => (
        <button
          key={fault}
          type="button"
          className={`${controls.button} ${styles.fault}`}
          aria-label={strings.end(fault)}
          title={strings.end(fault)}
          onClick={() => void follower.command(commandToEnd(fault))}
        >
          <code>{fault}</code>
          <X size={13} aria-hidden />
        </button>
      ))}
    </div>
  );
}

function Clients() {
  const { clients: strings } = useStrings(attachedStrings);
  const { follower, live } = useLive();
  const isBusy = live.clients === 'running' || live.clients === 'finishing';
  return (
    <div className={styles.group} role="group" aria-label={strings.label}>
      <span className={controls.soft} role="status">
        {strings[live.clients]}
      </span>
      <Button onClick={() => void follower.command(isBusy ? 'clients off' : 'clients on')}>
        {isBusy ? strings.off : strings.on}
      </Button>
      <Button
        title={strings.finishHint}
        aria-disabled={live.clients === 'finishing'}
        onClick={() => void follower.finish()}
      >
        {strings.finish}
      </Button>
    </div>
  );
}

function Button(props: React.ComponentProps<'button'>) {
  return <button type="button" className={controls.button} {...props} />;
}
