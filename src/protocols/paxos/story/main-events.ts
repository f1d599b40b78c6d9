/** The event that each scenario of Paxos exists to show, after those that lead up to it. */
import type { MainEvent } from '#model/story.ts';

export const PAXOS_MAIN_EVENTS: { readonly [scenario: string]: MainEvent } = {
  'choosing-a-value': 'note learned n1',
  'proposer-crashes': 'note value-forced n2',
  'duelling-proposers': 'note accept-refused n3 ballot=11',
  'one-proposer': 'note learned n1',
  'three-wishes': ['note value-free n1', 'note value-forced n5', 'note value-forced n3'],
  duel: ['note accept-refused n3 ballot=10', 'note accept-refused n3 ballot=11'],
  'duel-cured': ['note prepares n2 ballot=31', 'note value-forced n2', 'note learned'],
  failover: ['note accepted n2', 'note prepares n2', 'note value-forced n2'],
  'chosen-unknown': 'note learned n5',
  roles: 'note learned n6',
  'below-promise': 'note accepted-below-promise n4',
  amnesia: ['note promised n4 ballot=11', 'note accepted n4 value=tea'],
  'own-value': ['note promised n4 ballot=11', 'note value-ignored n2'],
  'any-value': ['note promised n5 ballot=12', 'note value-not-highest n3'],
  'one-variable': ['note learned n2', 'note promised n4 ballot=12', 'note value-forced n3'],
  'unraised-promise': ['note accepted n6 value=cake', 'note accepted n6 value=tea'],
  'ballot-reuse': ['note value-free n1 value=tea', 'note prepares n1', 'note value-free n1 value=cake'],
  'stale-promise': ['note accepted n4 value=cake', 'note value-free n1'],
  'mixed-ballots': ['note accepted n4 value=tea', 'note accepted n6 value=tea', 'note learned n7'],
  'two-values': ['note value-free n1', 'note second-value n1'],
  'unfinished-read': ['note accepted n3', 'note read-unfinished n2'],
  sizes: ['note accepted n2', 'note promise-counted n2 from=n3'],
  grid: ['note learned n4', 'note value-forced n2'],
  'split-grid-broken': 'broken Agreement',
};
