/** English error messages for commands, settings and initial disks. */
import type { SettingNames } from '#model/setting-names.ts';
import type { SettingProblems } from '#protocols/sharded/node/layout.ts';

export const errorsEnglish = {
  usage: (op: string, usage: string) => `wrong arguments for '${op}'; write ${usage}`,
  notAGroup: (word: string, usage: string) => `'${word}' is not a group of the store (g1, g2, …); write ${usage}`,
  notAShard: (word: string, usage: string) => `'${word}' is not a shard number; write ${usage}`,
  notACommand: (word: string, known: readonly string[]) =>
    `'${word}' is not a command; expected one of: ${known.join(', ')}`,
  noDisks: 'this store does not support initial disks; start with empty ones and let clients write the data',
  tooFewServers: (needed: number, servers: number, names: SettingNames) =>
    `${names.name('ownServers')} needs at least ${needed} servers, one for each group and one for the controller, but the cluster has ${servers}; add servers, use fewer groups or switch the setting off`,
} satisfies SettingProblems & { readonly [problem: string]: unknown };
