/** Recognises a run that keeps having new rounds, and explains why it does. */
import { readingOf } from '#app/narration/rounds/stops.ts';
import { trafficIn } from '#app/play/stepping/traffic.ts';
import type { Branch } from '#app/run/branch.ts';
import type { ProblemInLanguage } from '#app/screen/problem.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { joinSentences } from '#base/prose.ts';
import { slices } from '#hosts/event-loop.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Millis } from '#model/protocol.ts';
import { settingTitles } from '#model/setting-titles.ts';
import type { World } from '#model/world.ts';
import { diagnosisStrings } from './strings/en.ts';
import { findUnworkableSettings } from './unworkable-settings.ts';

export const MAX_ROUNDS_TO_CONCLUSION = 80;
/** If heartbeats can come too late, a round this long after the last step is one of an endless series of elections. */
const LATE_ROUND_MS = 10_000;

/** Whether Next round would soon reach a conclusion. It looks ahead without moving or extending the run. */
export async function settlesSoon(state: LabState): Promise<boolean> {
  const { branch, cursor, time, language } = state;
  const reading = await readingOf(branch, language);
  const lastStep = Math.max(time, branch.scenario.plan.at(-1)?.[0] ?? 0, branch.script.at(-1)?.[1] ?? 0);
  const latest = findLateHeartbeats(branch, momentOf(state).world) === null ? Infinity : lastStep + LATE_ROUND_MS;
  const pause = slices();
  let round = reading.after(branch, cursor);
  for (let count = 1; round !== null && round.at <= latest && count <= MAX_ROUNDS_TO_CONCLUSION; count += 1) {
    await pause();
    round = reading.after(branch, round.to);
  }
  return round === null;
}

export function describeUnsettled(state: LabState): ProblemInLanguage {
  const { branch } = state;
  const { world } = momentOf(state);
  const heartbeats = findLateHeartbeats(branch, world);
  const clients = trafficIn(world);
  const isLossy = [world.network, ...Object.values(world.links)].some(({ loss }) => (loss ?? 0) > 0);
  const problems = findUnworkableSettings(branch.plugin, branch.scenario);
  return (language) => {
    const { unsettled, unworkable } = diagnosisStrings[language];
    const reasons = [
      ...problems.map((problem) => unworkable(problem, settingTitles(branch.plugin, language))),
      ...(heartbeats === null ? [] : [unsettled.lateHeartbeats(heartbeats.interval, heartbeats.timeout)]),
      ...(clients.length === 0 ? [] : [unsettled.requests(clients)]),
      ...(isLossy ? [unsettled.loss] : []),
    ];
    return { kind: 'choice', title: unsettled.title, detail: joinSentences([...reasons, unsettled.advice]) };
  };
}

/** Two heartbeats arrive at most one interval plus the spread of the latency apart. Returns null if no timeout is that short. */
function findLateHeartbeats(
  { plugin, scenario }: Branch,
  { network }: World,
): { readonly interval: Millis; readonly timeout: Millis } | null {
  const config = completeSettings(plugin.protocol, scenario.config);
  const { heartbeat: interval, electionTimeout: timeout } = config;
  if (typeof interval !== 'number' || typeof timeout !== 'number' || timeout === 0) return null;
  if (plugin.settingConditions?.['heartbeat']?.(config, scenario.servers) === false) return null;
  const [fastest, slowest] = network.latency;
  return interval + slowest - fastest >= timeout ? { interval, timeout } : null;
}
