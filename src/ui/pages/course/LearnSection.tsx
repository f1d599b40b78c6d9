import { useId, type ReactNode } from 'react';
import styles from './learn.module.css';

/** A section of the view `#learn`. `text`: one line under its title. */
export function LearnSection({
  title,
  text,
  children,
}: {
  readonly title: string;
  readonly text: string;
  readonly children: ReactNode;
}) {
  const id = useId();
  return (
    <section className={styles.section} aria-labelledby={id}>
      <h2 id={id} tabIndex={-1}>
        {title}
      </h2>
      <p className={styles.soft}>{text}</p>
      {children}
    </section>
  );
}
