/** The states of properties and the outcome of a run, in English. */
import { formatNumber, groupedQuantity, joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { PropertyState } from '#model/property.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';

const failures: NonNullable<ProtocolStrings['failures']> = {
  linearizability: { what: 'The clients’ results are not linearizable.', guarantee: 'linearizability' },
  durability: { what: 'An acknowledged write was lost.', guarantee: 'durability' },
  'non-blocking': { what: 'A participant was blocked.', guarantee: 'progress' },
};

/** The faults and settings that any protocol may name. */
const conditions: NonNullable<ProtocolStrings['conditions']> = {
  settings: () => 'with these settings',
  'empty-disk': (node) => `after ${node ?? 'a server'} restarts with an empty disk`,
  'older-disk': (node) => `after ${node ?? 'a server'} restarts from an older copy of its disk`,
  'different-members': () => 'when servers start with different memberships',
  'impossible-start': () => 'from an impossible starting state',
  'no-sessions': () => 'without client sessions',
  'duplicate-write': () => 'when the network duplicates a write that has no session',
  'rules-off': () => 'with a rule switched off',
  'lasting-fault': () => 'while a fault lasts',
  'slow-network': () => 'while the network is this slow',
  'no-connected-quorum': () => 'while no quorum of healthy servers can communicate',
};

function rulesOff(rules: readonly string[]): string {
  const titles = joinList(rules.map((rule) => `“${rule}”`));
  return rules.length === 1
    ? `The rule ${titles}, which protects this property, is`
    : `The rules ${titles}, which protect this property, are`;
}

const en = {
  states: {
    holds: 'holds',
    violated: 'violated',
    'failed-not-guaranteed': 'failed, but not guaranteed',
    'not-applicable': 'not applicable',
    'not-checked': 'not checked',
  } satisfies Record<PropertyState, string>,
  nothingToCheck: 'nothing to check',
  holding: (count: number) =>
    count === 0 ? 'Nothing has been checked yet.' : `${groupedQuantity(count, 'property holds', 'properties hold')}.`,
  violated: (title: string, violation: string) => `“${title}” is violated. ${violation}`,
  failed: (title: string) => `“${title}” failed.`,
  undecided: (title: string) => `No failure was found, but “${title}” has not been checked.`,
  notGuaranteed: (system: string, guarantee: string | null, condition: string) =>
    `${system} does not guarantee ${guarantee ?? 'this'} ${condition}.`,
  presumed: 'The lab could not trace the failure to that fault, but it is the latest one that can explain it.',
  alsoOff: (rules: readonly string[]) => `${rulesOff(rules)} also switched off.`,
  suspected: (condition: string, rules: readonly string[]) =>
    `${rulesOff(rules)} switched off. The failure can also happen ${condition}, and may need both.`,
  only: {
    sequential: (system: string) => `${system} guarantees only sequential consistency.`,
    convergent: (system: string) => `${system} guarantees only eventual consistency.`,
  },
  notApplicable: (condition: string) => `It does not apply ${condition}.`,
  unmetPremise: (condition: string) => `It cannot be checked ${condition}.`,
  awaited: 'The outcome that this property waits for has not yet happened while its deadline was running.',
  expired: (at: number) => `Nothing else happens before the deadline passes at ${formatNumber(at)} ms.`,
  unchecked: {
    'no-case': 'Nothing has happened yet that this property applies to.',
    undecided: 'The checker could not decide it for this history.',
    timed: 'It depends on timing, which the model checker does not simulate.',
    'no-history': 'The model checker keeps no history of the clients’ operations. Random tests do.',
  },
  lostWrite: (op: string) => `The write ${op} was acknowledged, but the cluster no longer has its value.`,
  failures,
  conditions,
};

export const outcomeStrings = defineStrings('outcome', en);
