/** The reader's turn. A crash, restart or pause is done on the stage, and any other action has a button. */
import { ArrowRight, Eye, type LucideIcon } from 'lucide-react';
import { useStore } from 'zustand';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import { withNames } from '#app/learn/guide/names.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Conclusion.module.css';

type StageAction = 'crash' | 'restart' | 'pause' | 'resume';

/** The task's only action, if a server's card offers it. `node` is null if the reader may choose the server. */
function useStageAction(player: GuidePlayer): { readonly type: StageAction; readonly node: string | null } | null {
  const { offers } = useStore(player.store);
  const at = useLabState(({ branch, cursor }) => ({ branch, cursor }));
  const actions = player.guide.tasks[player.standing.task]?.actions ?? [];
  if (actions.length !== 1 || offers.length === 0 || actions[0]!.on === 'down') return null;
  const line = withNames(actions[0]!.does, at, { on: offers[0]!.node });
  const [, type, node] = /^(crash|restart|pause|resume) ([a-z]+\d\w*)$/.exec(line) ?? [];
  return type === undefined ? null : { type: type as StageAction, node: offers.length === 1 ? node! : null };
}

/** Says how to do the task on the stage. It is empty if the task has a button. */
export function useStageHint(player: GuidePlayer): string {
  const [strings, { short }] = [useStrings(guideStrings), useStrings(faultStrings)];
  const action = useStageAction(player);
  return action === null ? '' : strings.onStage(action.node, short[action.type]!);
}

interface Props {
  readonly player: GuidePlayer;
  /** Set while a round has the place of the task's sentence. */
  readonly repeatsTask: boolean;
  /** A lesson has a single button, which performs the whole task. */
  readonly isWhole: boolean;
}

export function Task({ player, repeatsTask, isWhole }: Props) {
  const strings = useStrings(guideStrings);
  const { say, hint, offers } = useStore(player.store);
  const shown = useStageAction(player) === null ? offers.slice(0, isWhole ? 1 : undefined) : [];
  const buttons = shown.map((offer): TaskButton => [
    `${offer.action} ${offer.node}`,
    ArrowRight,
    offer.node === null || isWhole ? offer.text : strings.on(offer.text, offer.node),
    () => (isWhole ? player.showHow() : player.act(offer)),
  ]);
  if (shown.length !== 1 && offers.length > 0) buttons.push(['show', Eye, strings.showMe, () => player.showHow()]);
  return <TaskButtons text={repeatsTask ? (player.standing.missed && hint) || say : ''} buttons={buttons} />;
}

/** Buttons with the same key share an element, so it keeps the focus. */
export type TaskButton = readonly [key: string, Icon: LucideIcon, text: string, press: () => unknown];

interface ButtonsProps {
  readonly text: string;
  /** A quieter line below the text. */
  readonly note?: string;
  readonly buttons: readonly TaskButton[];
}

export function TaskButtons({ text, note = '', buttons }: ButtonsProps) {
  return (
    <div className={styles.task} data-actions>
      {text !== '' && <p>{text}</p>}
      {note !== '' && <p className={styles.note}>{note}</p>}
      {buttons.map(([key, Icon, label, press]) => (
        <button key={key} type="button" className={styles.experiment} data-first onClick={() => void press()}>
          <Icon size="1em" aria-hidden />
          <b>{label}</b>
        </button>
      ))}
    </div>
  );
}
