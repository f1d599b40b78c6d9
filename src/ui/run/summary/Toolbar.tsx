/** The first row of the summary: its tabs, the cluster that it is about, and the ways to take it elsewhere. */
import { ArrowLeft, Check, Copy } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { describeCluster } from '#app/play/summary/cluster-text.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { summaryViewStrings } from './strings/en.ts';
import styles from './summary.module.css';

const PHONE = '(width < 700px)';
const TABS = ['run', 'failures'] as const;

interface Props {
  /** Null until there is something to copy. */
  readonly markdown: (() => string) | null;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function Toolbar({ markdown, children }: Props) {
  const lab = useLab();
  const strings = useStrings(summaryViewStrings);
  const { plugin, scenario, language } = useLabState(({ branch, language }) => ({
    plugin: branch.plugin,
    scenario: branch.scenario,
    language,
  }));
  const isPhone = useMedia(PHONE);
  const { isCopied, copy, notice } = useCopy();
  const Icon = isCopied ? Check : Copy;
  const label = isPhone ? strings.copyShort : strings.copy;
  return (
    <>
      <div className={styles.toolbar}>
        {isPhone && (
          <button type="button" className={controls.icon} aria-label={strings.back} onClick={() => lab.closePage()}>
            <ArrowLeft size={17} aria-hidden />
          </button>
        )}
        {writeRuleOf(plugin, scenario) !== null && <Tabs />}
        <p className={styles.cluster}>
          {describeCluster(plugin, scenario, language)}{' '}
          {plugin.protocol.takesSites && (
            <button type="button" className={controls.link} onClick={() => lab.openDialog({ type: 'cluster' })}>
              {strings.changeCluster}
            </button>
          )}
        </p>
        {children}
        <button
          type="button"
          className={`${controls.button} ${styles.copy}`}
          disabled={markdown === null}
          onClick={() => void copy(markdown!())}
        >
          <Icon size={15} aria-hidden />
          <span aria-live="polite">{isCopied ? strings.copied : label}</span>
        </button>
      </div>
      {notice}
    </>
  );
}

function Tabs() {
  const { drawers } = useLab().screen;
  const strings = useStrings(summaryViewStrings);
  const current = useStore(drawers, ({ summary }) => summary);
  return (
    <Segments
      label={strings.title}
      options={TABS}
      current={current!}
      nameOf={(tab) => strings.tabs[tab]}
      choose={(summary) => drawers.setState({ summary })}
    />
  );
}

interface SegmentsProps<T> {
  readonly label: string;
  readonly options: readonly T[];
  readonly current: T;
  readonly nameOf: (option: T) => string;
  readonly choose: (option: T) => void;
}

export function Segments<T extends string>({ label, options, current, nameOf, choose }: SegmentsProps<T>) {
  return (
    <div className={styles.segments} role="group" aria-label={label}>
      {options.map((option) => (
        <button
          key={option}
          type="button"
          className={controls.plain}
          aria-pressed={option === current}
          onClick={() => choose(option)}
        >
          {nameOf(option)}
        </button>
      ))}
    </div>
  );
}
