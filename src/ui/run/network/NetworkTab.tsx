/** The Network drawer shows and controls the message bus. In a small window, the messages come before the table. */
import { ArrowDown } from 'lucide-react';
import { useSmallWindow } from '#ui/run/use-layout.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { LinkTable } from './LinkTable.tsx';
import { MessageList } from './MessageList.tsx';
import styles from './network.module.css';
import { networkStrings } from './strings/en.ts';

export function NetworkTab() {
  const lab = useLab();
  const strings = useStrings(networkStrings);
  const isSmall = useSmallWindow();
  return (
    <div className={styles.network} data-part="network">
      {!isSmall && <LinkTable />}
      <MessageList>
        {isSmall && (
          <button type="button" className={styles.link} onClick={() => lab.openDialog({ type: 'network' })}>
            {strings.table}
            <ArrowDown size={14} aria-hidden />
          </button>
        )}
      </MessageList>
      {isSmall && <LinkTable />}
    </div>
  );
}
