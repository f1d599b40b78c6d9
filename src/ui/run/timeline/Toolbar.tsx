/** The timeline's toolbar: search, heartbeat filter, zoom, follow, and the switch to the table. */
import { Popover } from '@base-ui/react/popover';
import {
  Activity,
  CircleHelp,
  HeartOff,
  LocateFixed,
  Maximize2,
  Route,
  Search,
  Table2,
  ZoomIn,
  ZoomOut,
  X,
} from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { isAttached } from '#app/run/branch.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useTimeline, useStrings, useView } from '#ui/shared/use-lab.ts';
import { timelineCommands } from './commands.ts';
import styles from './Timeline.module.css';
import { useRequestInView } from './use-request-in-view.ts';
import { timelineStrings } from './strings/en.ts';

const Legend = lazyPart(async () => (await import('./Legend.tsx')).Legend);

const FocusPicker = lazyPart(async () => (await import('./FocusPicker.tsx')).FocusPicker);

export function Toolbar() {
  useRequestInView();
  const lab = useLab();
  const strings = useStrings(timelineStrings);
  const diagram = useTimeline(({ shows }) => shows === 'diagram');
  const follow = useTimeline((state) => state.follow);
  const order = useTimeline((state) => state.order);
  const clients = useLabState(({ branch }) => branch.scenario.clients.length > 0);
  const attached = useLabState(isAttached);
  const hides = useTimeline((state) => state.hideHeartbeats);
  const canFocus = useView().focus !== undefined;
  return (
    <div className={styles.toolbar} role="group" aria-label={strings.toolbar}>
      {canFocus && (
        <LazyPart>
          <FocusPicker />
        </LazyPart>
      )}
      <Filter />
      {!attached && (
        <Tool
          label={strings.hideHeartbeats}
          pressed={hides}
          onClick={() => lab.timeline.setState({ hideHeartbeats: !hides })}
        >
          <HeartOff size={15} aria-hidden />
        </Tool>
      )}
      {diagram && clients && !canFocus && (
        <Tool label={strings.order} pressed={order} onClick={() => lab.timeline.setState({ order: !order })}>
          <Route size={15} aria-hidden />
        </Tool>
      )}
      <span className={styles.spring} />
      {diagram && (
        <>
          <Tool label={strings.zoomOut} onClick={() => timelineCommands.zoomOut(lab)}>
            <ZoomOut size={15} aria-hidden />
          </Tool>
          <Tool label={strings.zoomIn} onClick={() => timelineCommands.zoomIn(lab)}>
            <ZoomIn size={15} aria-hidden />
          </Tool>
          <Tool label={strings.fit} onClick={() => timelineCommands.fit(lab)}>
            <Maximize2 size={15} aria-hidden />
          </Tool>
          <Tool label={strings.follow} pressed={follow} onClick={() => lab.timeline.setState({ follow: !follow })}>
            <LocateFixed size={15} aria-hidden />
          </Tool>
          <LegendButton label={strings.legend} />
        </>
      )}
      <Tool
        label={diagram ? strings.asTable : strings.asDiagram}
        onClick={() => lab.timeline.setState({ shows: diagram ? 'table' : 'diagram' })}
      >
        {diagram ? <Table2 size={15} aria-hidden /> : <Activity size={15} aria-hidden />}
      </Tool>
    </div>
  );
}

interface ToolProps {
  readonly label: string;
  readonly pressed?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

function Tool({ label, pressed, onClick, children }: ToolProps) {
  return (
    <IconButton label={label} className={styles.tool} aria-pressed={pressed} onClick={onClick}>
      {children}
    </IconButton>
  );
}

function LegendButton({ label }: { readonly label: string }) {
  return (
    <Popover.Root>
      <Popover.Trigger className={`${controls.icon} ${styles.tool}`} aria-label={label} title={label}>
        <CircleHelp size={15} aria-hidden />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner side="top" align="end" sideOffset={6} className={styles.above}>
          <Popover.Popup className={controls.popup} aria-label={label}>
            <LazyPart>
              <Legend />
            </LazyPart>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Filter() {
  const lab = useLab();
  const strings = useStrings(timelineStrings);
  const query = useTimeline((state) => state.query);
  const asked = useTimeline((state) => state.filterAsked);
  const field = useRef<HTMLInputElement>(null);
  /** The element that had the focus before. */
  const from = useRef<Element | null>(null);
  const answered = useRef(asked);
  useEffect(() => {
    if (asked !== answered.current) field.current?.focus();
    answered.current = asked;
  }, [asked]);
  return (
    <span className={styles.filter}>
      <Search size={14} aria-hidden />
      <input
        ref={field}
        type="text"
        className={styles.search}
        value={query}
        placeholder={strings.filterHint}
        aria-label={strings.filter}
        title={strings.filter}
        spellCheck={false}
        autoCapitalize="off"
        onChange={(event) => lab.timeline.setState({ query: event.target.value })}
        onFocus={({ relatedTarget }) => {
          from.current = relatedTarget;
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          if (query === '') leave(event.currentTarget, from.current);
          lab.timeline.setState({ query: '' });
        }}
      />
      {query !== '' && (
        <button
          type="button"
          className={styles.clear}
          aria-label={strings.clear}
          title={strings.clear}
          onClick={() => {
            lab.timeline.setState({ query: '' });
            field.current?.focus();
          }}
        >
          <X size={13} aria-hidden />
        </button>
      )}
    </span>
  );
}

function leave(field: HTMLElement, from: Element | null): void {
  const element = from?.isConnected === true ? from : field.closest('main');
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
}
