/** Finds how long each fault of a plan was in force, from the marks of a run. */
import type { Choice } from '#model/choice.ts';
import type { Mark } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';

/** Harm that begins later than this after a line of the plan is not blamed on it. */
export const ONSET_MS = 3_000;
const LOAD_COMMAND = /^\s*(?:load|burst|users|paced|workload)\b/;

export interface FaultPeriod {
  readonly choice: Choice;
  readonly from: Millis;
  /** It is Infinity if no later line has ended the fault. */
  to: Millis;
  /** The node responds to some requests with an error. */
  readonly failsRequests?: boolean;
}

/** What a line affects, such as `slow a>b`, and whether it is a fault or the end of one. */
type Change = { readonly targets: readonly string[]; readonly isFault: boolean } & Pick<FaultPeriod, 'failsRequests'>;

const onLinks = (kind: string, links: readonly string[], isFault: boolean): Change => ({
  targets: links.map((link) => `${kind} ${link}`),
  isFault,
});

function changeOf(choice: Choice, current: readonly string[]): Change | null {
  switch (choice.type) {
    case 'crash':
      return { targets: ['node', 'slowdown', 'disk', 'fail'].map((kind) => `${kind} ${choice.node}`), isFault: true };
    case 'restart':
      return { targets: ['node', 'slowdown', 'disk', 'fail'].map((kind) => `${kind} ${choice.node}`), isFault: false };
    case 'pause':
    case 'resume':
      return { targets: [`node ${choice.node}`], isFault: choice.type === 'pause' };
    case 'cut':
    case 'mend':
      return onLinks('cut', choice.links, choice.type === 'cut');
    case 'holdLink':
    case 'releaseLink':
      return onLinks('hold', choice.links, choice.type === 'holdLink');
    case 'slow':
      return onLinks('slow', choice.links, choice.latency !== null);
    case 'lossy':
      return onLinks('lossy', choice.links, (choice.loss ?? 0) > 0);
    case 'partition': {
      const others = (own: readonly string[]) => choice.groups.filter((group) => group !== own).flat();
      return onLinks(
        'cut',
        choice.groups.flatMap((own) => own.flatMap((a) => others(own).map((b) => linkId(a, b)))),
        true,
      );
    }
    case 'heal':
      return { targets: current.filter((target) => /^(?:cut|hold) /.test(target)), isFault: false };
    case 'loss':
    case 'duplication':
      return { targets: [choice.type], isFault: choice.probability > 0 };
    case 'latency':
      return { targets: [choice.type], isFault: true };
    case 'request': {
      const [verb, value] = choice.command.trim().split(/\s+/);
      if (verb === 'fail')
        return { targets: [`fail ${choice.node}`], isFault: !/^(?:off|0%?)$/.test(value ?? ''), failsRequests: true };
      if (verb !== 'slowdown' && verb !== 'disk') return null;
      return { targets: [`${verb} ${choice.node}`], isFault: !/^(?:off|1x?)$/.test(value ?? '') };
    }
    default:
      return null;
  }
}

/** A fault is in force until later lines have repaired or replaced everything that it affects. */
export function faultPeriods(marks: readonly Mark[]): readonly Readonly<FaultPeriod>[] {
  const periods: FaultPeriod[] = [];
  const current = new Map<string, FaultPeriod>();
  for (const mark of marks) {
    if (mark.kind !== 'plan' || mark.skipped) continue;
    const change = changeOf(mark.choice, [...current.keys()]);
    if (change === null) continue;
    const before = new Set(current.values());
    const period = { choice: mark.choice, from: mark.at, to: Infinity, failsRequests: change.failsRequests === true };
    for (const target of change.targets)
      if (change.isFault) current.set(target, period);
      else current.delete(target);
    if (change.isFault) periods.push(period);
    for (const remaining of current.values()) before.delete(remaining);
    for (const ended of before) ended.to = mark.at;
  }
  return periods;
}

/** The lines that can do harm although nothing repairs them, such as a burst of load or an operator's command. */
export function otherChanges(marks: readonly Mark[], clients: readonly NodeId[]): readonly FaultPeriod[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'plan' || mark.skipped || mark.at === 0 || changeOf(mark.choice, []) !== null) return [];
    const { choice, at } = mark;
    const isChange =
      choice.type === 'request'
        ? !clients.includes(choice.node) || LOAD_COMMAND.test(choice.command)
        : choice.type === 'reset' || choice.type === 'clock';
    return isChange ? { choice, from: at, to: at + ONSET_MS } : [];
  });
}
