/** The layout of a tool page: stage, headline, chart and toolbar, with one panel for settings and drawers. */
import { useRef, type KeyboardEvent, type ReactNode } from 'react';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import page from '#ui/shared/page/page.module.css';
import { usePageFrame } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { Panel, usePhone, type PanelProps } from './Panel.tsx';
import styles from './tool.module.css';
import { Toolbar, type ToolbarProps } from './Toolbar.tsx';

interface Props extends PanelProps, ToolbarProps {
  readonly title: string;
  /** An error about the page as a whole, such as its address. */
  readonly problem?: string | null;
  readonly stage?: ReactNode;
  readonly headline: ReactNode;
  /** What the headline rests on, such as a chart. */
  readonly children: ReactNode;
  /** Describes the selected time of the chart. */
  readonly moment?: ReactNode;
  /** Leaves only the stage, the headline and the toolbar, in large type. */
  readonly isPresented?: boolean;
}

export function ToolPage({ title, problem, stage, headline, children, moment, isPresented, ...parts }: Props) {
  const frame = usePageFrame(title);
  // A phone's header has no room for the name and the language switch. A stage shows them in its title row.
  const showsName = usePhone() && stage === undefined;
  const opener = useRef<HTMLElement | null>(null);
  const onOpen = (id: string | null): void => {
    const focused = document.activeElement as HTMLElement | null;
    if (id === null) opener.current?.focus();
    else if (parts.open === null || focused?.closest('[data-part=panel]') === null) opener.current = focused;
    parts.onOpen(id);
  };
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.defaultPrevented || parts.open === null) return;
    // Escape first closes a popup or leaves a text field.
    const own = '[role=dialog], [role=menu], textarea, input:not([type=checkbox], [type=radio])';
    if ((event.target as Element).closest(own) !== null) return;
    event.preventDefault();
    onOpen(null);
  };
  return (
    <main
      {...frame}
      className={styles.tool}
      aria-label={title}
      data-presented={isPresented || undefined}
      onKeyDown={closeOnEscape}
    >
      <div className={showsName ? styles.name : controls.hidden}>
        <h1>{title}</h1>
        {showsName && <LanguageSwitch />}
      </div>
      {problem && (
        <p className={page.problem} role="alert">
          {problem}
        </p>
      )}
      <div className={styles.body} data-open={parts.open}>
        {stage !== undefined && <div className={styles.stage}>{stage}</div>}
        {headline}
        <div className={styles.chart}>{children}</div>
        <div className={styles.side}>
          <Panel {...parts} onOpen={onOpen} />
          {moment !== undefined && <div className={styles.moment}>{moment}</div>}
        </div>
      </div>
      <Toolbar {...parts} onOpen={onOpen} />
    </main>
  );
}
