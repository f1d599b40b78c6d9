/** The rounds of a run that a search has found. */
import { ChevronsUpDown } from 'lucide-react';
import { useState } from 'react';
import type { Branch } from '#app/run/branch.ts';
import type { ToldFinding } from '#app/tool-pages/explore/tell-finding.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { SentenceAt } from '#ui/run/SentenceAt.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { foldRows, type Range } from './fold-rows.ts';
import { exploreStrings } from './strings/en.ts';
import type { Told } from './use-told.ts';

export function Schedule({ told, title, note }: { readonly told: Told } & Readonly<Record<'title' | 'note', string>>) {
  const { schedule: strings } = useStrings(exploreStrings);
  return (
    <>
      <div className={`${tool.row} ${styles.title}`}>
        <h3>{typeof told === 'string' ? strings[told] : title}</h3>
        <span>{note}</span>
      </div>
      {typeof told !== 'string' && <Rounds {...told} />}
    </>
  );
}

function Rounds({ rows, branch }: ToldFinding) {
  const { unfold } = useStrings(exploreStrings).schedule;
  const [opened, setOpened] = useState<readonly Range[]>([]);
  const open = (button: HTMLElement, range: Range): void => {
    // The item stays, and becomes the first of its rounds.
    button.parentElement!.focus();
    setOpened([...opened, range]);
  };
  return (
    <ol className={styles.schedule}>
      {foldRows(rows, opened).map(([first, last]) => {
        const { kind, name, text, verdict, to } = rows[first]!;
        return first < last ? (
          <li key={first} tabIndex={-1}>
            <button type="button" className={tool.link} onClick={(event) => open(event.currentTarget, [first, last])}>
              {unfold(first + 1, last + 1)}
              <ChevronsUpDown size={14} aria-hidden />
            </button>
          </li>
        ) : (
          <li key={first} tabIndex={-1} data-kind={kind}>
            <small>{first + 1}</small>
            <small>{name}</small>
            <div>
              <RunSentence text={text} branch={branch} seq={to} />
              {verdict !== undefined && <p>{verdict}</p>}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

/** A sentence with the colours of event `seq`, where -1 is the last event. */
export function RunSentence({
  text,
  branch,
  seq,
}: {
  readonly text: string;
  readonly branch: Branch;
  readonly seq: number;
}) {
  const view = viewOf(
    branch.plugin,
    useLabState((state) => state.language),
  );
  return <SentenceAt text={text} view={view} servers={branch.scenario.servers} world={branch.moments.at(seq)!.world} />;
}
