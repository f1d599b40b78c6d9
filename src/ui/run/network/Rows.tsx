/** The rows of the Network drawer's list. */
import { ArrowRight } from 'lucide-react';
import { memo, useEffect, useRef, useState, type MouseEvent } from 'react';
import { joinSentences, withLabel } from '#base/prose.ts';
import { textWidth } from '#base/text-width.ts';
import type { ChoiceOf } from '#model/choice.ts';
import type { Packet } from '#model/world.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import { pointedMessageOf } from '#ui/run/stage/messages/pointed.ts';
import { useController } from '#ui/run/use-controller.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './network.module.css';
import { networkStrings } from './strings/en.ts';

/** The room for a label's name and text in a drawer of the usual width. A longer label takes two lines. */
const ONE_LINE_PX = 172;

interface MessageProps {
  readonly packet: Packet;
  readonly name: string;
  readonly text: string;
  readonly colour: string;
  readonly isReply: boolean;
  readonly fate: 'held' | 'lost' | undefined;
  /** The reasons for which the actions are refused. */
  readonly cannotDeliver: string | undefined;
  readonly cannotDrop: string | undefined;
}

export const MessageRow = memo(function MessageRow(props: MessageProps) {
  const { packet, name, text, colour, isReply, fate, cannotDeliver, cannotDrop } = props;
  const { id, seq, from, to } = packet;
  const controller = useController();
  const { short } = useStrings(faultStrings);
  const subject = useStrings(networkStrings).message(`${name} ${text}`.trim(), from, to);
  const target = { type: 'packet', packet: id, seq } as const;
  const key = keyOf(target);
  const pointed = pointedMessageOf(controller.lab);
  useEffect(() => () => pointed.setState((current) => (current === key ? null : current), true), [pointed, key]);
  const openCard = (): void => {
    controller.suspendForCard();
    controller.lab.select({ ...target });
  };
  return (
    <li
      className={styles.row}
      onPointerEnter={() => pointed.setState(key, true)}
      onPointerLeave={() => pointed.setState(null, true)}
      onFocus={(event) => event.target.matches(':focus-visible') && pointed.setState(key, true)}
      onBlur={(event) => event.currentTarget.closest('[data-part]:hover') ?? pointed.setState(null, true)}
    >
      <span className={styles.ends} aria-hidden>
        <span>{from}</span>
        <ArrowRight size={11} />
        <b>{to}</b>
      </span>
      <button type="button" className={styles.label} aria-label={subject} data-opens-card onClick={openCard}>
        <span
          className={styles.pill}
          style={{ color: fate ? undefined : colour }}
          data-reply={isReply}
          data-fate={fate}
          data-stacked={(fate !== 'lost' && textWidth(name, 11) + textWidth(text, 13) > ONE_LINE_PX) || undefined}
        >
          {name !== '' && <small>{name}</small>} <b>{text}</b>
        </span>
      </button>
      {fate !== 'lost' && (
        <>
          <Action
            label={short.deliver!}
            choice={{ type: 'deliver', packet: id }}
            refused={cannotDeliver}
            of={subject}
          />
          <Action label={short.drop!} choice={{ type: 'drop', packet: id }} refused={cannotDrop} of={subject} />
        </>
      )}
    </li>
  );
});

export function SyncRow({ sync }: { readonly sync: ChoiceOf<'fire'> }) {
  const { syncing, finish } = useStrings(networkStrings);
  return (
    <li className={styles.row}>
      <b className={styles.syncing}>{sync.node}</b>
      <span>{syncing}</span>
      <Action label={finish} choice={sync} of={joinSentences([sync.node, syncing])} />
    </li>
  );
}

interface ActionProps {
  readonly label: string;
  /** Names the row for screen readers. */
  readonly of: string;
  readonly choice: ChoiceOf<'deliver' | 'drop' | 'fire'>;
  readonly refused?: string | undefined;
}

/** A finger and a keyboard get no tooltip, so pressing a refused action shows its reason in the row. */
function Action({ label, of, choice, refused }: ActionProps) {
  const { lab } = useController();
  const isBusy = useRef(false);
  const [showsReason, setShowsReason] = useState(false);
  const press = async ({ detail }: MouseEvent): Promise<void> => {
    // The second click of a double click would hit the row that has moved up.
    if (detail === 2 || isBusy.current) return;
    if (refused !== undefined) return setShowsReason(!showsReason);
    isBusy.current = true;
    lab.select(null);
    await lab.choose(choice);
    isBusy.current = false;
  };
  return (
    <>
      <button
        type="button"
        className={styles.link}
        data-action={choice.type === 'drop' ? 'drop' : 'proceed'}
        aria-label={withLabel(label, of)}
        aria-disabled={refused !== undefined}
        title={refused}
        onClick={(event) => void press(event)}
      >
        {label}
      </button>
      {showsReason && refused !== undefined && (
        <p className={styles.reason} role="alert">
          {refused}
        </p>
      )}
    </>
  );
}
