/** Why a run fails although the protocol is not to blame. */
import { exactDuration, joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import type { UnworkableSetting, ValueInForce } from '#model/unworkable-settings.ts';

const en = {
  labBug: {
    summary: 'This run fails because of a bug in an earlier version of the lab, not in the protocol.',
    evidence: ({ name, text }: { readonly name: string; readonly text: string }) =>
      `The same actions pass with the corrected code (${name}). ${text}`,
    older: 'This run uses the code of an earlier version of the lab.',
    mayBeLuck: 'The same actions pass with the current code, but perhaps only because the timing differs.',
    rerun: 'Run the current code',
  },
  limited: (
    { key, value, needs }: ValueInForce,
    asked: number,
    isTime: boolean,
    hasRemedy: boolean,
    names: SettingNames,
  ): string => {
    const [wanted, used] = isTime ? [asked, value].map(exactDuration) : [asked, value];
    return needs === null
      ? `${names.name(key)} is ${wanted}, but the run uses ${used}, because there are too few servers.`
      : `${names.name(key)} is ${wanted}, but the run uses ${used}, because of ${names.name(needs[0])}.${hasRemedy ? ` Set ${names.entry(...needs)} to get ${wanted}.` : ''}`;
  },
  capped: (key: string, asked: number, used: number) =>
    `${key} is ${asked}, but the run uses ${used}, which is the most that the lab models.`,
  unused: (key: string, other: { readonly now: string; readonly needed: string } | null): string =>
    other === null
      ? `${key} has no effect with the other settings.`
      : `${key} has no effect with ${other.now}. Set ${other.needed} to use it.`,
  defaultTimeout: (key: string, value: Millis, raised: readonly string[], canWait: boolean) =>
    `A request timed out with the setting ${key} still at its default of ${exactDuration(value)}, although ${joinList(raised)} ${plural(raised.length, 'was', 'were')} raised.${canWait ? ` Raise ${key} too.` : ''}`,
  unsettled: {
    title: 'This run does not settle, so it has no conclusion.',
    lateHeartbeats: (interval: Millis, timeout: Millis) =>
      `With a heartbeat interval of ${exactDuration(interval)} and an election timeout of ${exactDuration(timeout)}, a server can time out before the next heartbeat arrives. Raise the timeout or shorten the interval.`,
    requests: (clients: readonly string[]) =>
      `${joinList(clients)} ${plural(clients.length, 'keeps', 'keep')} sending requests.`,
    loss: 'The network keeps losing messages.',
    advice: 'Press “Next round” to watch it, or “Undo” to take back the change.',
  },
  unworkable: (problem: UnworkableSetting, names: SettingNames): string => {
    const { setting } = problem;
    switch (problem.kind) {
      case 'no-voters':
        return `No leader can be elected, because ${names.name(setting)} names every server. Leave at least one voter.`;
      case 'copies':
        return `${names.entry(setting, problem.needed)} cannot be reached, because it is more than ${names.entry('copies', problem.available)}. Lower it or raise ${names.name('copies')}.`;
      case 'members':
        return `${names.entry(setting, problem.needed)} cannot be reached while the ring has only ${problem.available} ${problem.available === 1 ? 'member' : 'members'}. Lower it or add servers.`;
      case 'replicas':
        return `${names.entry(setting, problem.needed)} cannot be reached, because the master has ${problem.available || 'no'} ${problem.available === 1 ? 'replica' : 'replicas'}. Lower it or add servers.`;
      case 'timeout':
        return `${names.name(setting)} allows at most ${problem.wait} ms for a reply, but a round trip takes at least ${problem.roundTrip} ms. Raise it or lower the latency.`;
      case 'distance':
        return `${names.name(setting)} allows at most ${problem.wait} ms for a reply, but the round trip between ${joinList(problem.sites)} takes ${problem.roundTrip} ms. Raise it.`;
      case 'election-advice':
        return `${names.name(setting)} is ${problem.wait} ms. etcd advises at least ten round trips, which is ${problem.advised} ms between ${joinList(problem.sites)}.`;
    }
  },
};

export const diagnosisStrings = defineStrings('diagnosis', en);
