/** The card beside a cell or a server that answers "Can this still happen?" for the event on screen. */
import { Popover } from '@base-ui/react/popover';
import { X } from 'lucide-react';
import { use, useEffect, useMemo, useRef, type RefObject } from 'react';
import { Inquiry } from '#app/play/ask/inquiry.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Questioner } from '#model/question.ts';
import { askingOf, type Asked } from '#ui/run/asking.ts';
import { useNow } from '#ui/run/now.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Answers } from './Answers.tsx';
import styles from './ask.module.css';
import { cardStrings } from './strings/en.ts';

/** The top margin keeps the card below the page's header. */
const MARGINS_PX = { top: 56, right: 8, bottom: 8, left: 8 };

const questioners = new WeakMap<ProtocolPlugin, Promise<Questioner>>();

function questionerOf(plugin: ProtocolPlugin): Promise<Questioner> {
  const coming = questioners.get(plugin) ?? awaited(plugin.questions!(), () => questioners.delete(plugin));
  questioners.set(plugin, coming);
  return coming;
}

interface Props {
  readonly asked: Asked;
  readonly panels: readonly Panel[];
  readonly picture: RefObject<HTMLElement | null>;
}

function anchorOf({ subject, isServer, mark }: Asked, picture: Element): Element {
  const name = CSS.escape(subject);
  const stage = picture.closest(':has([data-stage-area])')?.querySelector('[data-stage-area]') ?? picture;
  if (isServer === true) return stage.querySelector(`[data-key="node ${name}"]`) ?? stage;
  if (picture.clientWidth === 0) return stage;
  if (mark?.isConnected === true) return mark;
  return picture.querySelector(`[data-subject="${name}"]`) ?? picture;
}

/** The least room in which the card is still easy to read. */
const LEAST_ROOM_PX = { width: 236, height: 300 };

interface Place {
  readonly side: 'left' | 'right' | 'top' | 'bottom';
  /** The area that the card is beside. */
  readonly free: DOMRect;
}

/** The card covers no entry, so that all logs can be compared with the answer. It covers the stage only as a last resort. */
function placeCard(mark: Element, picture: Element | null, isNarrow: boolean): Place {
  const own = mark.getBoundingClientRect();
  const side = isNarrow ? 'top' : 'left';
  if (picture === null || picture.clientWidth === 0) return { side, free: own };
  const whole = picture.getBoundingClientRect();
  if (isNarrow || !picture.contains(mark)) return { side, free: isNarrow ? whole : own };
  const cells = [mark, ...picture.querySelectorAll('[data-subject]')].map((cell) => cell.getBoundingClientRect());
  const right = Math.max(...cells.map((cell) => cell.right));
  const bottom = Math.max(...cells.map((cell) => cell.bottom));
  const row = new DOMRect(whole.x, own.y, right - whole.x, own.height);
  if (picture.closest('[data-small]') !== null) return { side, free: row };
  if (innerWidth - right >= LEAST_ROOM_PX.width) return { side: 'right', free: row };
  if (innerHeight - bottom < LEAST_ROOM_PX.height) return { side, free: row };
  return { side: 'bottom', free: new DOMRect(own.x, whole.y, own.width, bottom - whole.y) };
}

function locateCard(asked: Asked, picture: Props['picture'], isNarrow: boolean) {
  const anchor = (): Element => anchorOf(asked, picture.current ?? document.body);
  const place = (): Place => placeCard(anchor(), picture.current, isNarrow);
  return { anchor, side: place().side, free: { getBoundingClientRect: () => place().free } };
}

export function QuestionCard({ asked, panels, picture }: Props) {
  const lab = useLab();
  const strings = useStrings(cardStrings);
  const { branch, cursor } = useNow();
  const questioner = use(questionerOf(branch.plugin));
  const inquiry = useMemo(() => new Inquiry(questioner, branch, cursor), [questioner, branch, cursor]);
  const isSecret = useControl(({ can }) => !can.seeAnswers);
  const isExercise = useControl(({ exercise }) => exercise !== null);
  const isNarrow = useMedia('(width < 640px), (width < 900px) and (height >= 540px)');
  const popup = useRef<HTMLDivElement>(null);
  const { anchor, side, free } = useMemo(() => locateCard(asked, picture, isNarrow), [asked, picture, isNarrow]);
  useEffect(() => {
    const mark = anchor();
    mark.toggleAttribute('data-asked', true);
    return () => mark.removeAttribute('data-asked');
  }, [anchor]);
  const close: Popover.Root.Props['onOpenChange'] = (_, { reason, event }) => {
    // A click on another cell moves the card there.
    if (reason === 'outside-press' && askingOf(lab).getState().asked !== asked) return;
    askingOf(lab).setState({ asked: null });
    if (reason === 'close-press' || event.type === 'keydown') (anchor() as HTMLElement).focus({ preventScroll: true });
  };
  return (
    <Popover.Root open onOpenChange={close}>
      <Popover.Portal>
        <Popover.Positioner
          anchor={free}
          side={side}
          sideOffset={8}
          collisionPadding={MARGINS_PX}
          collisionAvoidance={
            side === 'bottom' || isNarrow ? { side: 'shift', align: 'shift' } : { side: 'flip', align: 'shift' }
          }
          className={styles.place}
        >
          <Popover.Popup
            ref={popup}
            initialFocus={popup}
            finalFocus={false}
            className={styles.card}
            style={side === 'right' ? { maxWidth: innerWidth - free.getBoundingClientRect().right - 18 } : undefined}
            aria-label={strings.card}
          >
            <header>
              <Heading asked={asked} panels={panels} inquiry={isSecret ? null : inquiry} />
              <Popover.Close className={controls.plain} aria-label={strings.close}>
                <X size={16} aria-hidden />
              </Popover.Close>
            </header>
            {isSecret ? (
              <p className={styles.part}>{isExercise ? strings.inExercise : strings.answerFirst}</p>
            ) : (
              <Answers inquiry={inquiry} asked={asked} />
            )}
          </Popover.Popup>
          {!isNarrow && <Popover.Arrow className={styles.pointer} />}
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Heading({
  asked: { subject },
  panels,
  inquiry,
}: Omit<Props, 'picture'> & { readonly inquiry: Inquiry | null }) {
  const strings = useStrings(cardStrings);
  const rows = panels.flatMap((panel) => (panel.type === 'logs' ? panel.rows : []));
  const copies = rows.flatMap(({ cells }) => cells.filter((cell) => cell.subject === subject));
  if (copies[0] === undefined)
    return <h2>{panels.find((panel) => panel.type === 'lanes' && panel.subject === subject)?.title ?? subject}</h2>;
  const { index, label, corner, epoch } = copies[0];
  const entry = strings.entry(index);
  const name = label === '' ? entry : `${entry} · ${label}`;
  const status = inquiry?.statusOf(subject);
  return (
    <div>
      <h2>
        {name} · <span style={{ color: epochInk(epoch) }}>{corner ?? strings.term(epoch)}</span>
      </h2>
      {status !== undefined && <p>{strings.copies(copies.length, rows.length, strings.statuses[status])}</p>}
    </div>
  );
}
