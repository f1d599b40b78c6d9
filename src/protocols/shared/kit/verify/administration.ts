/** Administrators' commands for `fuzz --deep`. */
import type { DeepTests } from '#model/deep-tests.ts';

/**
 * Each entry is a command, followed by the one that undoes it. `SERVER` stands for one server, `SOME` for a list that
 * includes it, and `ALL` for all servers.
 */
export function anyCommandOf(...entries: readonly (readonly string[])[]): NonNullable<DeepTests['administration']> {
  return (rng, { servers }) => {
    const server = rng.pick(servers);
    const some = servers.filter((id) => id === server || rng.once(2));
    return rng
      .pick(entries)
      .map((command) => command.replace('SERVER', server).replace('SOME', some.join()).replace('ALL', servers.join()));
  };
}

export const MEMBERSHIP_CHANGES: readonly (readonly string[])[] = [
  ['add SERVER', 'remove SERVER'],
  ['remove SERVER', 'add SERVER'],
  ['members SOME', 'members ALL'],
];
