import { Menu } from '@base-ui/react/menu';
import { Check, ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import styles from './tool.module.css';

interface Props {
  readonly title: string;
  readonly remark?: ReactNode;
  readonly children: ReactNode;
}

/** The title of a stage, chart or panel, which opens a menu of what else it can show. */
export function TitleMenu({ title, remark, children }: Props) {
  return (
    <Menu.Root>
      <Menu.Trigger className={styles.title}>
        <span title={title}>
          {title} {remark && <small>{remark}</small>}
        </span>
        <ChevronDown size={14} aria-hidden />
      </Menu.Trigger>
      <MenuPopup align="start">{children}</MenuPopup>
    </Menu.Root>
  );
}

interface ChoicesProps {
  readonly label?: string | undefined;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** Menu items of which the current one has a tick. */
export function Choices({ label, options, value, onChange }: ChoicesProps) {
  return (
    <Menu.RadioGroup value={value} onValueChange={onChange} aria-label={label}>
      {label && <div className={controls.label}>{label}</div>}
      {options.map(([option, text]) => (
        <Menu.RadioItem key={option} className={controls.item} value={option} closeOnClick>
          {text}
          {option === value && <Check size={14} className={styles.end} aria-hidden />}
        </Menu.RadioItem>
      ))}
    </Menu.RadioGroup>
  );
}
