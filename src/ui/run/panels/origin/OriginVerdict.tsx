/** Says under the picture or the editor whether the protocol can produce the typed state, and how. */
import { Popover } from '@base-ui/react/popover';
import { Check, ChevronDown, CircleHelp, Play, TriangleAlert, X } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { startExplaining } from '#app/play/origin/origin-job.ts';
import { originStrings } from '#app/play/origin/strings/en.ts';
import { checkOrigin, titleOf, type Explain, type Verdict } from '#app/play/origin/verdict.ts';
import { showHow } from '#app/play/show-me/show-how.ts';
import type { Scenario } from '#model/trace.ts';
import ask from '#ui/run/ask/ask.module.css';
import { cardStrings } from '#ui/run/ask/strings/en.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { focusOn } from '#ui/shared/keyboard/reached.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './origin.module.css';
import { OriginDetails } from './OriginDetails.tsx';

/** The check waits for a pause, so that the verdict does not flicker while the user types. */
const TYPING_PAUSE_MS = 150;
/** The details are shown in place only if they leave this much height for the picture, and for each of its rows. */
const PICTURE_PX = 150;
const ROW_PX = 32;

const ICONS = { yes: Check, no: TriangleAlert, unknown: CircleHelp };

let worker: Explain | undefined;
const explainInWorker: Explain = (job, inPlace) => (worker ??= startExplaining())(job, inPlace);

export function OriginVerdict({ scenario }: { readonly scenario: Scenario }) {
  const plugin = useLabState((state) => state.plugin);
  const isHidden = useControl(({ can, canPlay }) => !can.seeAnswers || !canPlay);
  const [verdict, setVerdict] = useState<Verdict | Error | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const show = (result: typeof verdict): void => {
      if (isCurrent) setVerdict(result);
    };
    // A check can need several searches, and those of an outdated one must not overtake the current one's.
    const explain: Explain = (job, inPlace) =>
      isCurrent ? explainInWorker(job, inPlace) : { answer: 'unknown', reason: [] };
    const timer = setTimeout(() => void checkOrigin(plugin, scenario, explain).then(show, show), TYPING_PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [plugin, scenario]);
  if (verdict instanceof Error) throw verdict;
  if (isHidden || verdict === null || verdict.rows?.length === 0) return null;
  return <Box verdict={verdict} isStale={verdict.scenario !== scenario} />;
}

function Box({ verdict, isStale }: { readonly verdict: Verdict; readonly isStale: boolean }) {
  const lab = useLab();
  const [strings, texts] = [useStrings(originStrings), useStrings(verdict.strings)];
  const language = useLabState((state) => state.language);
  const { staging, scenario, unchecked } = verdict;
  const title = titleOf(verdict, language);
  // The whole of what was typed may still be impossible.
  const answer = verdict.answer === 'yes' && unchecked.length > 0 ? 'unknown' : verdict.answer;
  const details = useRef<HTMLDivElement>(null);
  const [fits, setFits] = useState(true);
  useLayoutEffect(() => {
    const own = details.current!;
    const area = own.closest('[data-pictures]')!;
    const reserved = PICTURE_PX + ROW_PX * scenario.servers.length;
    const measure = () =>
      setFits(own.scrollWidth <= own.clientWidth && own.offsetHeight <= area.clientHeight - reserved);
    const observer = new ResizeObserver(measure);
    for (const element of [area, own]) observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [scenario]);
  const show = (): void => {
    // The clicked button is about to disappear, and the user's next step is Next round.
    const next = details.current!.closest('main')?.querySelector<HTMLElement>('[data-next]');
    if (next != null) focusOn(next, true);
    void showHow(lab, verdict);
  };
  const Icon = ICONS[answer];
  return (
    <section
      className={styles.box}
      aria-label={texts.question}
      aria-busy={isStale}
      data-part="origin"
      data-answer={answer}
    >
      <header data-spoken>
        <Icon size={18} aria-hidden />
        <h3>{fits ? title : <Card verdict={verdict} title={title} />}</h3>
        {staging !== undefined && (
          <div className={ask.show}>
            <button type="button" disabled={isStale} onClick={show}>
              <Play size={14} aria-hidden />
              {strings.showHow}
            </button>
          </div>
        )}
        {unchecked.length > 0 && <p>{askStrings[language].unchecked(unchecked)}</p>}
      </header>
      <div ref={details} className={styles.details} data-hidden={!fits || undefined}>
        <OriginDetails verdict={verdict} />
      </div>
    </section>
  );
}

function Card({ verdict, title }: { readonly verdict: Verdict; readonly title: string }) {
  const { close } = useStrings(cardStrings);
  return (
    <Popover.Root>
      <Popover.Trigger>
        {title} <ChevronDown size={14} aria-hidden />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner
          sideOffset={8}
          collisionPadding={8}
          collisionAvoidance={{ side: 'shift', align: 'shift' }}
          className={ask.place}
        >
          <Popover.Popup className={`${ask.card} ${styles.card}`}>
            <header>
              <Popover.Title>{title}</Popover.Title>
              <Popover.Close className={controls.plain} aria-label={close}>
                <X size={16} aria-hidden />
              </Popover.Close>
            </header>
            <div className={styles.details} role="group" aria-label={title} tabIndex={0}>
              <OriginDetails verdict={verdict} />
            </div>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
