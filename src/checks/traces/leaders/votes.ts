/** A ZooKeeper follower does not log its leader's id, but FastLeaderElection logs every vote that it has received. */
import type { ReportedLog, Tenure } from './roles.ts';

interface Vote {
  readonly sender: string;
  readonly state: string;
  readonly leader: string;
}

export interface VoteResult {
  readonly leader: string;
  /** True if the leader was still a candidate, and false if the follower joined it later. */
  readonly isNew: boolean;
}

/** The formats since 3.6, and before it. */
const NOTIFICATIONS = [
  /Notification: my state:LOOKING; n\.sid:(?<sender>\d+), n\.state:(?<state>\w+), n\.leader:(?<leader>\d+)/,
  /Notification: .*\b(?<leader>\d+) \(n\.leader\).* (?<state>\w+) \(n\.state\), (?<sender>\d+) \(n\.sid\).* LOOKING \(my state\)/,
];
const HEAD_LENGTH = 500;

/** The outcome of the campaign `looking` of the server `self`. Null unless the votes point to exactly one other server. */
export function readVotes({ events }: ReportedLog, looking: Tenure, self: readonly string[]): VoteResult | null {
  const latest = new Map<string, Vote>();
  for (const { lane, title } of events.slice(looking.from, looking.last)) {
    if (lane !== looking.lane) continue;
    const [groups] = NOTIFICATIONS.map((pattern) => pattern.exec(title.slice(0, HEAD_LENGTH))?.groups).filter(Boolean);
    if (groups !== undefined)
      latest.set(groups['sender']!, { sender: groups['sender']!, state: groups['state']!, leader: groups['leader']! });
  }
  const votes = [...latest.values()];
  const choice = votes.find(({ sender }) => self.includes(sender))?.leader;
  const [winner, ...rivals] = votes.filter(
    ({ sender, state, leader }) =>
      sender === leader && !self.includes(sender) && (state === 'LEADING' || leader === choice),
  );
  if (winner === undefined || rivals.length > 0) return null;
  return { leader: winner.leader, isNew: winner.state === 'LOOKING' };
}
