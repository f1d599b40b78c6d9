import type { ReactNode } from 'react';
import controls from './controls.module.css';

interface Props {
  /** Read aloud, and shown when it is pointed at. */
  readonly label: string;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

export function IconButton({ label, onClick, children }: Props) {
  return (
    <button type="button" className={controls.icon} aria-label={label} title={label} onClick={onClick}>
      {children}
    </button>
  );
}
