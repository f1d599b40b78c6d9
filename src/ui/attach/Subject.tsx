/** In the place of protocol and scenario: which program runs, how often, and under which workload. */
import { SquareTerminal } from 'lucide-react';
import { useLabState, useWords } from '#ui/use-lab.ts';
import styles from './attached.module.css';
import { attachedWords } from './strings/strings.ts';

export function Subject() {
  const words = useWords(attachedWords);
  const { scenario, exhibit } = useLabState(({ branch }) => branch);
  const { program, workload } = scenario.config as { readonly program: string; readonly workload: string };
  const processes = scenario.servers.filter((id) => exhibit.protocol.attached?.isProgram(id)).length;
  return (
    <p className={styles.subject}>
      <SquareTerminal size={16} aria-hidden />
      <b>{program}</b>
      <span>{words.subject(processes, workload)}</span>
    </p>
  );
}
