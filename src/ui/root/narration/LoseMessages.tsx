/** The button after a crash's sentence, which loses the messages that the server still has in flight. */
import { lastMessagesOfRounds } from '#app/narration/rounds/narrator.ts';
import { loseLastMessages } from '#app/play/stepping/lose-messages.ts';
import type { Round } from '#model/story/story.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { focusNextRound } from './focus-next-round.ts';
import styles from './narration.module.css';
import { narrationStrings } from './strings/en.ts';

export function LoseMessages({ round }: { readonly round: Round }) {
  const controller = useController();
  const { loseMessages } = useStrings(narrationStrings);
  const count = lastMessagesOfRounds.get(round)?.length ?? 0;
  // A round is already on screen while it plays, before its crash has happened.
  const isOffered = useLabState((state) => count > 0 && state.cursor >= round.to);
  const canAct = useControl(({ can }) => can.act);
  if (!isOffered || !canAct) return null;
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.lose}`}
      onClick={(event) => {
        focusNextRound(event);
        void loseLastMessages(controller, round);
      }}
    >
      {loseMessages(count)}
    </button>
  );
}
