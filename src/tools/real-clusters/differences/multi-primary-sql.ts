/** Measured manually on MariaDB 10.11.19, Galera 26.4.23 and PostgreSQL 18.6. */
import type { Difference } from './difference.ts';

export const MULTI_PRIMARY_SQL_DIFFERENCES: readonly Difference[] = [
  {
    situation: 'Two servers update one row while they cannot reach each other',
    real: 'When replication resumes, the two servers swap their values and stay different.',
    lab: 'Keeps the later write on every server. The copies stay different only if `merge-copies` is off, as in `arrival-order`.',
    source: 'measured on a pair of MariaDB servers, and of PostgreSQL servers',
    run: { scenario: 'concurrent-writes' },
  },
  {
    situation: 'Two servers insert the same key',
    real: 'Each keeps its own row, and later writes stop arriving. MariaDB reports a duplicate key.',
    lab: 'Merges the two writes, and keeps replicating.',
    source: 'measured on the same pairs',
    run: {
      servers: 2,
      clients: 2,
      until: 4_000,
      plan: '100ms cut n1-n2; 200ms request c1 put x tea; 300ms request c2 put x coffee; 500ms heal; 2s request c1 put y milk; 3s request c2 get y',
    },
  },
  {
    situation: 'Two of three servers are down',
    real: 'Galera’s last server refuses reads and writes, because it has no majority.',
    lab: 'Accepts them.',
    source: 'measured',
    run: { servers: 3, until: 20_000, plan: '100ms crash n2,n3; 16s request c1 put x tea' },
  },
  {
    situation: 'Two servers sell the last ticket at once',
    real: 'Galera rolls back the second sale. A pair of PostgreSQL servers accepts both, and the count ends at 0.',
    lab: 'Accepts both, and the count ends at -1.',
    source: 'measured',
    run: { scenario: 'last-ticket' },
  },
];
