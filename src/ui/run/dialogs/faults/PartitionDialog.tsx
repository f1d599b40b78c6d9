/**
 * The dialog for partitioning the cluster without dragging, either into custom groups or into one of Jepsen's shapes.
 */
import { useState } from 'react';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import { shapesOf, splitInto } from '#app/play/faults/shapes.ts';
import { momentOf } from '#app/state.ts';
import { joinSentences } from '#base/prose.ts';
import type { Choice } from '#model/choice.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { useServers } from '#ui/run/stage/use-servers.ts';

const LETTERS = ['A', 'B', 'C', 'D'];

export function PartitionDialog() {
  const lab = useLab();
  const strings = useStrings(dialogStrings).partition;
  const servers = useLabState((state) => clusterOf(state.branch, momentOf(state).world).servers);
  const shapes = shapesOf(lab.store.getState());
  const drawn = useServers().map(({ id }) => id);
  const middle = Math.floor(drawn.length / 2);
  const [group, setGroup] = useState<{ readonly [node: string]: number }>(() =>
    Object.fromEntries(servers.map((id, i) => [id, i < middle ? 0 : 1])),
  );
  // The spares that are not drawn go with the last server that is.
  const groupOf = (id: string) => group[drawn.includes(id) ? id : drawn.at(-1)!];
  const groups = LETTERS.map((_, i) => servers.filter((id) => groupOf(id) === i)).filter((side) => side.length > 0);
  const split = splitInto(useLabState(momentOf).world, groups);
  const make = (choice: Choice): void => {
    void lab.choose(choice);
    lab.openDialog(null);
  };
  return (
    <DialogFrame
      title={strings.title}
      text={joinSentences([strings.text, strings.clientsNote])}
      submit={() => make(split!)}
      submitLabel={strings.cut}
      invalid={split === null}
    >
      <div className={styles.groups}>
        {drawn.map((id) => (
          <div key={id} style={{ display: 'contents' }}>
            <span>{id}</span>
            <div className={styles.segments} role="radiogroup" aria-label={strings.assign(id)}>
              {LETTERS.map((letter, i) => (
                <label key={letter}>
                  <input
                    type="radio"
                    name={`group-${id}`}
                    checked={group[id] === i}
                    onChange={() => setGroup({ ...group, [id]: i })}
                    aria-label={strings.group(letter)}
                  />
                  {letter}
                </label>
              ))}
            </div>
          </div>
        ))}
      </div>
      {split === null && (
        <span className={styles.wrong} role="alert">
          {groups.length < 2 ? strings.oneGroup : strings.alreadySplit}
        </span>
      )}
      <div className={styles.chips} role="group" aria-label={strings.shapes}>
        <span className={styles.label}>{strings.shapes}</span>
        {shapes.map(([shape, choice]) => (
          <button
            key={shape}
            type="button"
            className={controls.button}
            disabled={choice === null}
            onClick={() => make(choice!)}
          >
            {strings.shape[shape]}
          </button>
        ))}
      </div>
    </DialogFrame>
  );
}
