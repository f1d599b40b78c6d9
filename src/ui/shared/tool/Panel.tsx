/** The panel of a tool page. It shows the main settings, until all settings or a drawer replace them. */
import { ChevronRight, X, type LucideIcon } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import { markOverflow } from '#ui/shared/scroll-end.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import type { Tone } from './Headline.tsx';
import { toolStrings } from './strings/en.ts';
import styles from './tool.module.css';

export interface ToolDrawer {
  readonly id: string;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly tone?: Tone | undefined;
  /** Puts the drawer's button among the actions. A phone shows this label. */
  readonly short?: string;
  readonly content: ReactNode;
}

export interface PanelProps {
  /** `label` names the panel and, on a phone, its button. */
  readonly settings: { readonly label: string; readonly icon?: LucideIcon; readonly all?: ReactNode } & Readonly<
    Record<'title' | 'main', ReactNode>
  >;
  readonly drawers: readonly ToolDrawer[];
  /** A drawer's id, `all` for all settings, or `main`, which only a phone needs to open. */
  readonly open: string | null;
  readonly onOpen: (id: string | null) => void;
}

export const usePhone = (): boolean => useMedia('(width < 700px)');

export function Panel({ settings, drawers, open, onOpen }: PanelProps) {
  const strings = useStrings(toolStrings);
  const { close } = useStrings(commonStrings);
  const isPhone = usePhone();
  const panel = useRef<HTMLElement>(null);
  const drawer = drawers.find(({ id }) => id === open);
  const isMain = drawer === undefined && open !== 'all';
  useEffect(() => {
    if (open !== null && !panel.current!.contains(document.activeElement)) panel.current!.focus();
    panel.current!.scrollTop = 0;
  }, [open]);
  useEffect(() => markOverflow(panel.current!), []);
  const label = drawer?.label ?? settings.label;
  return (
    <section ref={panel} className={styles.panel} aria-label={label} tabIndex={-1} data-part="panel">
      <div className={styles.row}>
        {isPhone && drawer !== undefined && !drawer.short ? (
          <DrawerButtons drawers={drawers} open={open} onOpen={onOpen} />
        ) : (
          <h2>{isMain ? settings.title : (drawer?.label ?? strings.allSettings)}</h2>
        )}
        {(!isMain || 'all' in settings) && (
          <button
            type="button"
            className={`${isMain ? styles.link : controls.icon} ${styles.end}`}
            aria-label={isMain ? undefined : close}
            onClick={() => onOpen(isMain ? 'all' : null)}
          >
            {isMain && strings.allSettings}
            {isMain ? <ChevronRight size={14} aria-hidden /> : <X size={16} aria-hidden />}
          </button>
        )}
      </div>
      {drawer === undefined ? settings[isMain ? 'main' : 'all'] : <div key={drawer.id}>{drawer.content}</div>}
      <div />
    </section>
  );
}

export function DrawerButtons({ drawers, open, onOpen }: Omit<PanelProps, 'settings'>) {
  return (
    <div className={styles.drawers} role="group" aria-label={useStrings(toolStrings).details}>
      {drawers
        .filter(({ short }) => !short)
        .map(({ id, label, icon: Icon, tone }) => (
          <button
            key={id}
            type="button"
            className={controls.plain}
            title={label}
            aria-pressed={open === id}
            onClick={() => onOpen(open === id ? null : id)}
          >
            <Icon size={16} className={tone && styles[tone]} aria-hidden />
            <span>{label}</span>
          </button>
        ))}
    </div>
  );
}

interface FieldProps {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly children: ReactNode;
}

/** A row of the panel, with a label and one control. */
export function Field({ label, hint, children }: FieldProps) {
  return (
    <label className={styles.field} title={hint}>
      <span>{label}</span>
      {children}
    </label>
  );
}
