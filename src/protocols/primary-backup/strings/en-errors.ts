/** Error messages for settings and commands. */
import type { NodeId, Setting, Substitute } from '#model/protocol.ts';
import type { SettingProblems } from '#protocols/primary-backup/node/options.ts';
import { PRODUCT_OPTIONS, type Product } from '#protocols/primary-backup/node/settings.ts';

type Names = readonly string[];

const optionsOf = (product: Product) => PRODUCT_OPTIONS[product].map(({ key }) => key).join(', ');

const replicas = (count: number) => `${count} ${count === 1 ? 'replica' : 'replicas'}`;

function expected(option: Setting): string {
  if (option.kind === 'number') return `a whole number from ${option.min} to ${option.max}`;
  return option.kind === 'choice' ? `one of: ${option.options.join(', ')}` : 'true or false';
}

const settingProblems: SettingProblems = {
  foreignOption: (key, preset, owners, product) =>
    `${key} is not an option of the preset ${preset}; choose the preset ${owners.join(' or ')}, or use one of: ${optionsOf(product)}`,
  notADuration: (key, value, names) =>
    `'${value}' is not a valid value for ${names.name(key)}; use a time like 500ms, 60s or 5min`,
  notASize: (key, value, names) =>
    `'${value}' is not a valid size for ${names.name(key)}; use a size like 64kb or 16MB`,
  notStandbyNames: (value) =>
    `'${value}' is not a valid value for synchronous_standby_names; use a value like n2, FIRST 1 (n2, n3) or ANY 2 (*), or leave it empty`,
  unquotedStandby: (name) =>
    `synchronous_standby_names needs double quotes around a name with a hyphen, as in PostgreSQL; write "${name}"`,
  notAStandby: (name, members) =>
    `synchronous_standby_names names '${name}', which is not a database server; name the servers accordingly, or use * or some of: ${members.join(', ')}`,
  notAWriteConcern: (value) => `'${value}' is not a valid value for w; use majority, or a number of servers from 1 up`,
  tooFewReplicas: (key, value, needed, available, names) =>
    `${names.entry(key, value)} needs ${replicas(needed)}, but only ${available} can take part; add servers or change the value`,
  onlyMysqlContinues: (names) =>
    `${names.entry('rejoin', 'continue')} needs the preset mysql-semisync, because only MySQL lets a diverged server follow`,
  monitorNeedsServers: (names) =>
    `${names.entry('failover', 'monitor')} needs at least 3 servers, because the last server is the monitor and holds no data`,
  electionNeedsFencing: (names) =>
    `${names.entry('fencing', 'none')} needs ${names.entry('failover', 'operator')} or ${names.entry('failover', 'monitor')}, because in an election a later epoch always ends the earlier one`,
  leaseNeedsMonitor: (names) =>
    `${names.entry('fencing', 'lease')} needs ${names.entry('failover', 'monitor')}, because the monitor grants the lease`,
};

export const errorsEnglish = {
  ...settingProblems,
  noDisks: 'this protocol has no starting disks; use a plan to write the data',
  badValue: (option: Setting, value: string) =>
    `'${value}' is not a valid value for ${option.key}; expected ${expected(option)}`,
  notAnOption: (name: string, product: Product) =>
    `there is no option '${name}'; if the real product has it, it is not modelled; use one of: ${optionsOf(product)}`,
  unmodelledOption: (name: string, nearest: Substitute, product: Product) =>
    nearest !== null && typeof nearest === 'object'
      ? `the option '${name}' cannot be set here; use a command, as in '${nearest.command}'`
      : `the option '${name}' is not modelled${nearest === null ? '' : `; the nearest setting is ${nearest}`}. These options can be changed on a server: ${optionsOf(product)}`,
  notACommandOption: (name: string, op: string, known: Names) =>
    `'${name}' is not an option of '${op}'; use one of: ${known.join(', ')}`,
  waitUsage: "WAIT needs a number of replicas and a timeout in ms (0 for none), as in 'WAIT 1 2000'",
  foreignCommand: (op: string, preset: string, owners: Names) =>
    `'${op}' is not a command of the preset ${preset}; it works with: ${owners.join(', ')}`,
  notAnOperatorCommand: (word: string, known: Names) =>
    `'${word}' is not a command for a server; send it to a client, or use one of: ${known.join(', ')}`,
  otherCommandName: (word: string, node: NodeId, example: string) =>
    `'${word}' has another name here, as in 'request ${node} ${example}'`,
  operatorUsage: (op: string, node: NodeId, example: string) =>
    `wrong arguments for '${op}'; send it to the server that should act, as in 'request ${node} ${example}'`,
  notASource: (node: NodeId, source: string, others: readonly NodeId[]) =>
    `${node} cannot follow '${source}'; use one of the other database servers: ${others.join(', ')}`,
};
