/** The five core subjects. Each card opens the subject's first story. */
import type { ReactNode } from 'react';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { coreSubjectStrings, type CoreSubject } from '#app/site/subjects/strings/core.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { Card } from '#ui/shared/page/Card.tsx';
import content from '#ui/shared/page/content.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './home.module.css';
import { homeStrings } from './strings/en.ts';

const node = (x: number, y: number, isFilled = false): ReactNode => (
  <circle key={`${x} ${y}`} cx={x} cy={y} r={4} data-filled={isFilled} />
);

const cells = (y: number, count: number): ReactNode =>
  [15, 25, 35].slice(0, count).map((x) => <rect key={x} x={x} y={y - 3.5} width={7} height={7} rx={1.5} />);

/** The shape of each subject, 48 units wide and 40 high: logs, a ballot, a broadcast, a star and a ring. */
const SHAPES: { readonly [name in CoreSubject]: ReactNode } = {
  raft: [8, 20, 32].map((y, row) => (
    <g key={y}>
      {node(7, y, row === 0)}
      {cells(y, row === 2 ? 2 : 3)}
    </g>
  )),
  paxos: (
    <>
      <path d="M8 12 40 7M8 12l32 8M8 28l32-8M8 28l32 5" />
      {[node(8, 12, true), node(8, 28, true), node(40, 7), node(40, 20), node(40, 33)]}
    </>
  ),
  zab: (
    <>
      <path d="M24 8 8 32M24 8v24M24 8l16 24" />
      {[node(24, 8, true), node(8, 32), node(24, 32), node(40, 32)]}
    </>
  ),
  'two-phase': (
    <>
      <path d="m9 7 30 26M39 7 9 33" />
      {[node(24, 20, true), node(9, 7), node(39, 7), node(9, 33), node(39, 33)]}
    </>
  ),
  ring: (
    <>
      <circle cx={24} cy={20.5} r={15} />
      {[node(24, 5.5, true), node(38.3, 15.9), node(32.8, 32.6), node(15.2, 32.6), node(9.7, 15.9)]}
    </>
  ),
};

export function CoreSubjects() {
  const lab = useLab();
  const strings = useStrings(homeStrings);
  const core = useStrings(coreSubjectStrings);
  return (
    <ul className={`${content.cards} ${styles.core}`} aria-label={strings.stories}>
      {(Object.keys(core) as CoreSubject[]).map((name) => (
        <Card
          key={name}
          title={core[name].title}
          text={strings.core[name]}
          icon={
            <svg viewBox="0 0 48 40" aria-hidden>
              {SHAPES[name]}
            </svg>
          }
          opens={() => void openScenario(lab, plugins(), name)}
        />
      ))}
    </ul>
  );
}
