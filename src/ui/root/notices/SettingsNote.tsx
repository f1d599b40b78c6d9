/** Names the settings that keep the cluster on screen from serving, and those that override what the user has entered. */
import { useMemo, useState } from 'react';
import {
  describeDefaultTimeouts,
  describeLimitedSettings,
  describeUnusedSettings,
} from '#app/play/diagnosis/overridden-settings.ts';
import { diagnosisStrings } from '#app/play/diagnosis/strings/en.ts';
import { timeoutsAt } from '#app/run/timeouts.ts';
import { joinSentences } from '#base/prose.ts';
import { raisedTimes } from '#model/changed-settings.ts';
import { settingTitles } from '#model/setting-titles.ts';
import type { Scenario } from '#model/trace.ts';
import type { UnworkableSetting } from '#model/unworkable-settings.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { Note } from './Note.tsx';
import styles from './Notices.module.css';

interface SettingsNoteProps {
  readonly problems: readonly UnworkableSetting[];
  /** Whether the user may have chosen the settings. */
  readonly isChosen: boolean;
}

export function SettingsNote({ problems, isChosen }: SettingsNoteProps) {
  const { plugin, scenario, language } = useLabState(({ plugin, branch, language }) => ({
    plugin,
    scenario: branch.scenario,
    language,
  }));
  const names = useMemo(() => settingTitles(plugin, language), [plugin, language]);
  const { overridden, hasRaisedTime } = useMemo(
    () => ({
      overridden: isChosen
        ? [
            ...describeLimitedSettings(plugin, scenario, language, names),
            ...describeUnusedSettings(plugin, scenario, language, undefined, names),
          ]
        : [],
      hasRaisedTime: isChosen && raisedTimes(plugin, scenario).length > 0,
    }),
    [plugin, scenario, language, names, isChosen],
  );
  const timedOut = useLabState(({ branch, cursor }) => {
    if (!hasRaisedTime) return '';
    const { world } = branch.moments[cursor]!;
    return joinSentences(describeDefaultTimeouts(plugin, scenario, language, timeoutsAt(branch, cursor), world, names));
  });
  const [dismissed, setDismissed] = useState<readonly (readonly [Scenario, string])[]>([]);
  const warnings = [
    ...problems.map((problem) => diagnosisStrings[language].unworkable(problem, names)),
    ...overridden,
    timedOut,
  ].filter((text) => text !== '' && !dismissed.some(([of, seen]) => of === scenario && seen === text));
  if (warnings.length === 0) return null;
  return (
    <Note isWarning dismiss={() => setDismissed([...dismissed, ...warnings.map((text) => [scenario, text] as const)])}>
      <span className={styles.text}>{joinSentences(warnings)}</span>
    </Note>
  );
}
