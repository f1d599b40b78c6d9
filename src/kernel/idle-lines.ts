/** Plan lines and user actions that had no effect, because they were impossible or changed nothing. */
import { canonical } from '#base/fingerprint.ts';
import type { Refusal } from '#model/refusal.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { wasPlanned, type Moment, type World } from '#model/world.ts';

export interface IdleLine {
  readonly seq: number;
  /** The line in plan syntax, for example `300ms restart n1`. */
  readonly line: string;
  readonly why: Refusal;
}

/** Returns why an action had no effect, or null if it had one. */
export function reasonWithoutEffect({ choice, refused, losses, world }: Moment, was: World): Refusal | null {
  if (refused !== null || choice === null) return refused;
  const isIdle =
    choice.type !== 'request' &&
    choice.type !== 'backup' &&
    choice.type !== 'skip' &&
    choice.type !== 'audit' &&
    losses.length === 0 &&
    world.packets === was.packets &&
    (['nodes', 'links', 'network'] as const).every(
      (part) => world[part] === was[part] || canonical(world[part]) === canonical(was[part]),
    );
  return isIdle ? { kind: 'unchanged' } : null;
}

/** Returns the plan line that a moment executed, if it had no effect. */
export function idleLine({ plan }: Pick<Scenario, 'plan'>, moment: Moment, was: World): IdleLine | null {
  if (!wasPlanned(moment.world, was)) return null;
  const why = reasonWithoutEffect(moment, was);
  if (why?.kind === 'postponed' || why?.kind === 'skipped') return null;
  const [at, choice] = plan[moment.world.planned - 1]!;
  return why === null ? null : { seq: moment.world.seq, line: `${at}ms ${print(choice)}`, why };
}
