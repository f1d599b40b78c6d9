/** A whole file, which covers the step's code until the user goes back. */
import { ArrowLeft, ArrowRight } from 'lucide-react';
import { use, useEffect, useLayoutEffect, useMemo, useRef, type RefObject } from 'react';
import { addressOfExampleCode, isExampleName } from '#app/own/examples/examples.ts';
import { orderFiles, showFile, type FilePlace } from '#app/play/code/browse.ts';
import { contains } from '#app/play/code/recording.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { savedPage } from '#ui/shared/saved-page.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { BrowserContext } from './browser.ts';
import { Comment, FunctionListing } from './FunctionListing.tsx';
import styles from './source.module.css';
import { sourceStrings } from './strings/en.ts';

interface Props {
  readonly place: FilePlace;
  readonly isAsWritten: boolean;
  readonly onBack: () => void;
}

export function FileView({ place, isAsWritten, onBack }: Props) {
  const { file } = place;
  const { files: strings } = useStrings(sourceStrings);
  const { code, openFile } = use(BrowserContext)!;
  const { listings } = code;
  const switches = useLabState(({ branch }) => branch.scenario);
  const passages = useMemo(
    () => showFile({ listings, switches, isAsWritten }, file),
    [listings, switches, isAsWritten, file],
  );
  const order = orderFiles(code);
  const all = [...order.main, ...order.others];
  const next = all[all.indexOf(file) + 1];
  const scroller = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const index = listings[place.file]!.passages.findIndex((passage) => contains(passage, place.at));
    const target = scroller.current!.children[index + 1] as HTMLElement;
    scroller.current!.scrollTop = target.offsetTop - MARGIN_PX;
    // The arrow keys of the list of files must go on working.
    if (!(document.activeElement instanceof HTMLSelectElement)) target.focus({ preventScroll: true });
  }, [listings, place]);
  const frame = useEscape(onBack);
  // The file opens at a passage, from which the button that goes back can be many tab stops away.
  const landing = { tabIndex: -1, 'aria-description': strings.backKey };
  return (
    <div ref={frame} className={styles.file}>
      <div className={styles.bar}>
        <button type="button" className={controls.plain} onClick={onBack}>
          <ArrowLeft size={14} aria-hidden />
          {strings.back}
        </button>
        <select
          className={controls.field}
          aria-label={strings.file}
          value={file}
          onChange={({ target }) => openFile(target.value)}
        >
          {(['main', 'others'] as const).map((group) => (
            <optgroup key={group} label={strings[group]}>
              {order[group].map((name) => (
                <option key={name} lang="en">
                  {name}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </div>
      <div key={file} ref={scroller} className={styles.functions} role="group" aria-label={file} tabIndex={0}>
        <div {...landing}>
          <Comment text={listings[file]!.doc} />
        </div>
        {passages.map((shown) => (
          <div key={shown.start} {...landing}>
            <FunctionListing shown={shown} />
          </div>
        ))}
        {next !== undefined && (
          <button type="button" className={controls.button} onClick={() => openFile(next)}>
            {strings.next(next)}
            <ArrowRight size={14} aria-hidden />
          </button>
        )}
      </div>
    </div>
  );
}

const MARGIN_PX = 12;

/** While a screen reader reads text, the focus is on the page around the element, so Escape counts there too. */
function useEscape(onEscape: () => void): RefObject<HTMLDivElement | null> {
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const listen = ({ key, target, defaultPrevented }: KeyboardEvent): void => {
      if (key !== 'Escape' || !(target instanceof Node)) return;
      if (frame.current?.contains(target) || (target.contains(frame.current) && !defaultPrevented)) onEscape();
    };
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, [onEscape]);
  return frame;
}

/** A page that was saved from a core subject has no editor. */
export function ExampleLink() {
  const { files: strings } = useStrings(sourceStrings);
  const { subject, embedded } = useLabState(({ plugin, embedded }) => ({ subject: plugin.protocol.name, embedded }));
  if (!useControl(({ can }) => can.leaveRun) || embedded || savedPage?.isCore === true || !isExampleName(subject))
    return null;
  return (
    <a className={controls.link} href={addressOfExampleCode(subject)}>
      {strings.example}
    </a>
  );
}
