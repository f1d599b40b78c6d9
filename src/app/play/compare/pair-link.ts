/**
 * Stores two runs in one link: A's link, then B's `s` and `t` as `b` and `bt`, the time on screen as `ms`, and
 * `unlocked=1` if the runs are unlocked. Readers that use only `s` and `t` get run A.
 */
import { latestAt } from '#app/run/branch.ts';
import { decodeLink, encodeLink, fragmentOf, sizedLink, type Link } from '#app/share/codec.ts';
import type { Opened, Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { mapPair, type Pair } from './pair.ts';
import type { Position } from './summary.ts';

export function sharedAt({ branch, cursor }: Position, time: Millis): Shared {
  const { scenario, script, moments, steps } = branch;
  const { world } = moments.at(-1)!;
  return {
    trace: { version: 1, scenario, script, length: world.seq },
    steps,
    position: Math.min(cursor, latestAt(branch, time)),
    checksum: signature(world),
  };
}

export async function encodePair(runs: Pair<Position>, time: Millis, locked: boolean): Promise<Link> {
  const [a, b] = await Promise.all(mapPair(runs, (run) => encodeLink(run.branch.plugin, sharedAt(run, time))));
  return joinPair(a.fragment, b.fragment, time, locked);
}

/** `a` and `b` are the fragments of the two runs' own links. */
export function joinPair(a: string, b: string, time: Millis | null, locked: boolean): Link {
  const second = fragmentOf(b)!;
  const ms = time === null ? '' : `&ms=${Math.floor(time)}`;
  const rest = `b=${second.get('s')}&bt=${second.get('t')}${ms}${locked ? '' : '&unlocked=1'}`;
  return sizedLink(`${a}&${rest}`);
}

export interface SecondRun {
  readonly open: (plugins: readonly PluginSource[]) => Promise<Opened>;
  /** Null if the time is missing or invalid. */
  readonly time: Millis | null;
  readonly locked: boolean;
}

/** Returns null if the link has no second run. */
export function secondRunIn(link: string): SecondRun | null {
  const parameters = fragmentOf(link);
  if (parameters?.has('b') !== true) return null;
  const time = parameters.get('ms') ?? '';
  const alone = String(new URLSearchParams({ s: parameters.get('b')!, t: parameters.get('bt') ?? '' }));
  return {
    open: (plugins) => decodeLink(plugins, alone),
    time: /^\d{1,9}$/.test(time) ? Number(time) : null,
    locked: parameters.get('unlocked') !== '1',
  };
}
