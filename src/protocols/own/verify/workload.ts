/** The commands that the lab's own tests send to a user's protocol. */
import { canonical } from '#base/fingerprint.ts';
import type { Rng } from '#base/rng.ts';
import type { Scenario } from '#model/trace.ts';
import type { OwnApplication } from '#protocols/own/application.ts';
import { isWorkload, WORKLOAD_KEYS } from '#protocols/shared/client/node/service.ts';

export interface Workload {
  /** Without a specification, every command counts as a write. */
  readonly writes: readonly string[];
  readonly reads: readonly string[];
}

/** A read is a command that changes neither the initial state nor the state after any one command. */
export function workloadOf({ examples, spec }: OwnApplication, isKeyValue: boolean): Workload {
  if (examples.length === 0 || spec === null) return { writes: examples, reads: [] };
  if (isKeyValue) return { writes: ['put x 1', 'put x 2', 'append x 3', 'put x 4'], reads: ['get x'] };
  const states = [spec.initial, ...examples.map((command) => spec.apply(spec.initial, command)[0])];
  const writes = examples.filter((command) =>
    states.some((state) => canonical(spec.apply(state, command)[0]) !== canonical(state)),
  );
  if (writes.length === 0) return { writes: examples, reads: [] };
  return { writes, reads: examples.filter((command) => !writes.includes(command)) };
}

/** For a key-value store, reads every key that the plan writes, and writes the first. Returns null if there is none. */
export function workloadOnWrittenKeys({ service, spec }: OwnApplication, { plan }: Scenario): Workload | null {
  const { language } = service;
  const commands = plan.flatMap(([, choice]) => (choice.type === 'request' ? [language.parse(choice.command)] : []));
  const keys = commands.flatMap((command) => {
    if (isWorkload(command)) return WORKLOAD_KEYS;
    return spec!.reads!(command) ? [] : spec!.touches!(command);
  });
  if (keys.length === 0) return null;
  return {
    reads: [...new Set(keys)].map((key) => language.print({ op: 'get', key })),
    writes: [language.print({ op: 'put', key: keys[0]!, value: '4' })],
  };
}

/** Returns a generator of all kinds of commands on two keys. A `cas` expects the last value, so that it often succeeds. */
export function everyKeyValueCommand(rng: Rng): (value: number) => string {
  const last = { x: 0, y: 0 };
  return (value) => {
    const key = rng.once(3) ? 'y' : 'x';
    const op = rng.pick(['put', 'put', 'append', 'cas', 'delete', 'get', 'get', 'get']);
    if (op === 'get' || op === 'delete') return `${op} ${key}`;
    const command = op === 'cas' ? `cas ${key} ${last[key]} ${value}` : `${op} ${key} ${value}`;
    last[key] = value;
    return command;
  };
}
