/** Shows the violated property and the run that violates it. */
import { CircleX, Link2, LogIn, Play } from 'lucide-react';
import type { Finding, Job } from '#app/tool-pages/explore/job.ts';
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { linkOf, openAtEnd, watchFinding } from '#app/tool-pages/explore/watch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';

export function FindingCard({
  finding,
  job,
  plugin,
}: {
  readonly finding: Finding;
  readonly job: Job;
  readonly plugin: ProtocolPlugin;
}) {
  const lab = useLab();
  const strings = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const { isCopied, copyLink, notice } = useCopy();
  const shortest = job.request.kind === 'explore' && job.request.order === 'breadth';
  return (
    <section className={styles.finding}>
      <CircleX size={20} aria-hidden />
      <div>
        <div role="alert">
          <h3>{strings.found(propertyTitle(plugin, language, finding.property))}</h3>
          <p>{violationText(plugin, language, finding.property, finding.params)}</p>
        </div>
        <p className={styles.soft}>
          {strings.length(finding.events, finding.choices)}
          {finding.shrinking ? ` · ${strings.shrinking}` : shortest ? ` · ${strings.shortest}` : ''}
        </p>
      </div>
      <div className={styles.findingActions}>
        <button type="button" className={controls.primary} onClick={() => void watchFinding(lab, plugin, finding)}>
          <Play size={14} aria-hidden />
          {strings.watch}
        </button>
        <button type="button" className={controls.button} onClick={() => void openAtEnd(lab, plugin, finding)}>
          <LogIn size={14} aria-hidden />
          {strings.openAt}
        </button>
        <button
          type="button"
          className={controls.button}
          onClick={({ currentTarget }) => void copyLink(currentTarget, linkOf(plugin, finding))}
        >
          <Link2 size={14} aria-hidden />
          {isCopied ? strings.copied : strings.copyLink}
        </button>
        {notice}
      </div>
    </section>
  );
}
