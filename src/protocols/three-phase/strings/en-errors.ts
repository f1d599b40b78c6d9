/** English for what is wrong with a starting disk or with quorums. `shown` is JSON. */
import type { SettingProblems } from '#protocols/three-phase/node/settings.ts';

export const errorsEnglish = {
  notADisk: (shown: string) =>
    `a disk is an object such as {"store": {"x": "5"}, "undecided": [{"tid": "c1.1", "state": "p", "ops": "put x 1"}], "decided": {}}, not ${shown}`,
  noField: (field: string, known: readonly string[]) => `there is no '${field}' here, but ${known.join(', ')}`,
  notAStore: (shown: string) => `a store is an object of texts such as {"x": "5"}, not ${shown}`,
  notAList: (shown: string) => `undecided is a list of transactions, not ${shown}`,
  notAnEntry: (shown: string) =>
    `an undecided transaction is an object such as {"tid": "c1.1", "state": "w", "ops": "put x 1"}, not ${shown}`,
  notATransaction: (shown: string, clients: readonly string[]) =>
    `a transaction is named after a client and its operation, such as ${clients[0] ?? 'c1'}.1, not ${shown}`,
  notAState: (shown: string) => `an undecided transaction is w, p or pa, not ${shown}`,
  notSites: (shown: string, servers: readonly string[]) =>
    `sites are a list of some of ${servers.join(', ')}, not ${shown}`,
  notARank: (shown: string) => `a rank is a round and a place such as "1.2", not ${shown}`,
  notEndings: (shown: string) =>
    `decided says of each transaction commit or abort, such as {"c1.1": "commit"}, not ${shown}`,
  tooFewVotes: (commit: number, abort: number, votes: number) =>
    `Vc and Va must be more than ${votes} together, for there are ${votes} votes: ${commit} and ${abort} are not`,
} satisfies SettingProblems & { readonly [inputError: string]: unknown };
