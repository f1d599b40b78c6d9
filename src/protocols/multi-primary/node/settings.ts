/** The settings, and the rules that a scenario can switch off. */
import { ruleChecker, type Env, type Setting } from '#model/protocol.ts';
import { CONFLICTS } from '#protocols/shared/conflicts/node/items.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';

export const SETTINGS = [
  { key: 'conflicts', kind: 'choice', value: 'last-writer-wins', options: CONFLICTS },
  { key: 'timestamps', kind: 'choice', value: 'wall-clock', options: ['wall-clock', 'hybrid'] },
  { key: 'pushWrites', kind: 'switch', value: true },
  { key: 'syncEvery', kind: 'number', value: 300, min: 20, max: 600_000, unit: 'ms' },
  { key: 'retryAfter', kind: 'number', value: 300, min: 1, max: 60_000, unit: 'ms', expiry: { timer: 'retry' } },
  {
    key: 'giveUpAfter',
    kind: 'number',
    value: 3_000,
    min: 1,
    max: 600_000,
    unit: 'ms',
    replyWithin: 1,
    expiry: { timer: 'deadline' },
  },
] as const satisfies readonly Setting[];

export const { numberSetting, booleanSetting } = settingsOf(SETTINGS);

type Configured = Pick<Env, 'config'>;

export const keepsSiblings = ({ config }: Configured): boolean => config['conflicts'] === 'siblings';
export const hasHybridClock = ({ config }: Configured): boolean => config['timestamps'] === 'hybrid';

export type RuleName =
  | 'merge-copies'
  | 'tie-break'
  | 'tombstones'
  | 'per-server-counts'
  | 'separate-decrements'
  | 'observed-remove'
  | 'anti-entropy'
  | 'persist-before-ack';

export const follows = ruleChecker<RuleName>();
