/** Says which time limits have ended operations. */
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import type { Branch } from '#app/run/branch.ts';
import { timeoutsAt } from '#app/run/timeouts.ts';
import { raisedTimes } from '#model/changed-settings.ts';
import type { Conclusion, EndOfRun, Summary } from '#model/story/conclusion.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import { settingTitles } from '#model/setting-titles.ts';

/** Only these can be called the request's time limit. Any other needs its name, such as that of a wait for a lock. */
const CLIENT_LIMITS = ['giveUpAfter', 'retryAfter'];

/**
 * These facts follow all others, because a fault that explains a failure matters more than the timer that ended the wait.
 * After the user has raised a time, they are shown even if the others take up all the room.
 */
export function tellTimeouts(
  { language, plugin, settingNames = SETTING_KEYS }: Voice,
  branch: Branch,
  end: EndOfRun,
  { counted }: Summary,
): Conclusion['facts'] {
  const strings = conclusionStrings[language];
  const { operations, background, lastRequest, world } = end;
  // What ended before the user's last request belongs to an earlier experiment.
  const timeouts = timeoutsAt(branch, world.seq).filter(
    ({ op, seq }) => (counted?.has(op) ?? !background.has(op)) && seq >= (lastRequest?.invoked.seq ?? 0),
  );
  const groups = Map.groupBy(timeouts, ({ limits }) => limits.map(({ key }) => key).join());
  return [...groups.values()].map((group) => {
    const { op, limits } = group[0]!;
    const only = group.length === 1 ? operations.find((one) => one.op === op) : undefined;
    const reason =
      settingNames === null && limits.every(({ key }) => CLIENT_LIMITS.includes(key))
        ? strings.limits(limits.map(({ value }) => value))
        : strings.namedLimits(limits, settingNames ?? settingTitles(plugin, language));
    const text =
      only === undefined
        ? strings.severalTimedOut(group.length, reason)
        : strings.timedOut(only.client, plugin.commands.print(only.command), reason);
    const isEssential = raisedTimes(plugin, branch.scenario).length > 0;
    return { rank: 'state', kind: 'clients', text, ...(isEssential && { isEssential }) };
  });
}
