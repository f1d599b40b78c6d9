/** The menu of a flag. It lists the flag's actions, with buttons to go to each and to open the list of steps. */
import { Popover } from '@base-ui/react/popover';
import type { RefObject } from 'react';
import { openSteps } from '#app/play/compare/step-access.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import type { Flag } from '#app/play/tracks/faults.ts';
import styles from '#ui/run/timeline/Timeline.module.css';
import { timelineStrings } from '#ui/run/timeline/strings/en.ts';

interface Props {
  /** The flag's button, which gets the focus back when the menu closes. */
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly flags: readonly Flag[];
  readonly open: boolean;
  readonly onOpen: (open: boolean) => void;
}

export function FlagMenu({ button, flags, open, onOpen }: Props) {
  const strings = useStrings(timelineStrings);
  return (
    <Popover.Root open={open} onOpenChange={onOpen}>
      <Popover.Portal>
        <Popover.Positioner anchor={button} side="top" sideOffset={6} className={styles.above}>
          <Popover.Popup className={`${controls.popup} ${styles.acts}`} aria-label={strings.flags} finalFocus={button}>
            {flags.map((one) => (
              <Act key={one.seq} flag={one} close={() => onOpen(false)} />
            ))}
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Act({ flag, close }: { readonly flag: Flag; readonly close: () => void }) {
  const lab = useLab();
  const strings = useStrings(timelineStrings);
  const canEdit = useControl(({ can }) => can.editSteps);
  const goThere = (): void => {
    lab.seek(flag.seq);
    close();
  };
  const edit = (): void => {
    openSteps(lab);
    close();
  };
  return (
    <div>
      <strong>{flag.text}</strong> <span className={controls.soft}>{strings.ms(flag.at)}</span>
      {flag.refused !== null && <p className={styles.refused}>{strings.refused(flag.refused)}</p>}
      {flag.error !== null && <p className={styles.refused}>{strings.failed(flag.error)}</p>}
      <div className={styles.actTools}>
        <button type="button" className={controls.button} onClick={goThere}>
          {strings.goThere}
        </button>
        {canEdit && (
          <button type="button" className={controls.button} onClick={edit}>
            {strings.editSteps}
          </button>
        )}
      </div>
    </div>
  );
}
