/** The title of the picture, which is the menu of the subject's pictures and of the legend. */
import { Check, ChevronDown, Pencil } from 'lucide-react';
import { useRef } from 'react';
import type { Panel } from '#model/panels/panels.ts';
import { TabTips } from '#ui/shared/glossary/TabTips.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Panels.module.css';
import { panelStrings } from './strings/en.ts';
import type { Picture } from './tabs.ts';
import { useStartEditing } from './start/use-start-editing.ts';

const CopiesSwitch = lazyPart(async () => (await import('./kinds/ring/CopiesSwitch.tsx')).CopiesSwitch);

const WITH_LEGEND: ReadonlySet<Panel['type']> = new Set([
  'queues',
  'chunks',
  'logs',
  'matrix',
  'ladder',
  'lanes',
  'grid',
  'ring',
  'locks',
  'log-ruler',
  'recovery',
]);

interface Props {
  readonly pictures: readonly Picture[];
  readonly shown: Picture;
  readonly onChoose: (id: string) => void;
  readonly explained: boolean;
  readonly onExplain: (explained: boolean) => void;
}

export function PictureTools({ pictures, shown, onChoose, explained, onExplain }: Props) {
  const { tabs, logs } = useStrings(panelStrings);
  const row = useRef<HTMLDivElement>(null);
  const editing = useStartEditing();
  const [first] = shown.panels;
  const hasLegend = shown.panels.some(({ type }) => WITH_LEGEND.has(type));
  const copies = first?.type === 'ring' ? first.servers?.copies : undefined;
  return (
    <div ref={row} className={styles.title} data-part="tabs">
      {pictures.length === 1 && !hasLegend ? (
        <h2 data-title>{shown.title}</h2>
      ) : (
        <MenuButton
          className={controls.plain}
          aria-description={tabs.otherPictures}
          data-title
          popup={(Menu) => (
            <Menu.StandardPopup align="start">
              <Menu.RadioGroup value={shown.id} onValueChange={(id: string) => onChoose(id)}>
                {pictures.map(({ id, title }) => (
                  <Menu.RadioItem key={id} value={id} className={controls.item} closeOnClick>
                    <Check size={14} visibility={id === shown.id ? undefined : 'hidden'} aria-hidden />
                    {title}
                  </Menu.RadioItem>
                ))}
              </Menu.RadioGroup>
              {hasLegend && (
                <>
                  <div className={controls.separator} />
                  <Menu.CheckboxItem
                    className={controls.item}
                    checked={explained}
                    onCheckedChange={onExplain}
                    closeOnClick
                  >
                    <Check size={14} visibility={explained ? undefined : 'hidden'} aria-hidden />
                    {logs.legend}
                  </Menu.CheckboxItem>
                </>
              )}
            </Menu.StandardPopup>
          )}
        >
          <span>{shown.title}</span>
          <ChevronDown size={14} aria-hidden data-after-introduction />
        </MenuButton>
      )}
      <LazyPart>{copies !== undefined && <CopiesSwitch options={copies} />}</LazyPart>
      {editing.isOffered && (
        <button
          type="button"
          className={`${controls.plain} ${styles.tool}`}
          onClick={editing.toggle}
          data-after-introduction
        >
          {editing.row === null ? <Pencil size={14} aria-hidden /> : <Check size={14} aria-hidden />}
          <span>{editing.row === null ? tabs.editStart : tabs.doneEditing}</span>
        </button>
      )}
      <LazyPart>
        <TabTips list={row} />
      </LazyPart>
    </div>
  );
}
