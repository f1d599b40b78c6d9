/** English for what stands beside Redlock's masters, on its bars and in its table. */
import type { NodeId } from '#model/protocol.ts';
import { redisViewEnglish } from '#protocols/redis/strings/en-view.ts';

export const englishView = {
  ...redisViewEnglish,
  roles: { master: 'master', silent: 'silent' },
  count: (some: number, all: number) => `${some} of ${all}`,
  triesRow: 'requests',
  roundBar: (client: NodeId, lock: string, extend: boolean, done: number, all: number) =>
    `${client} asks all masters to ${extend ? 'extend' : 'set'} the key ${lock}, and waits for their answers. Done on ${done} of ${all}.`,
  silenceBar: (node: NodeId) => `${node} has restarted, and answers nobody.`,
  panels: { majorities: { title: 'Majorities', empty: 'Nobody holds a lock.' } },
  columns: { lock: 'lock', holder: 'holder', count: 'masters', kept: 'have its key', silent: 'down or silent' },
  legend: { silent: 'master that is silent after a restart', extension: 'extension of a lock' },
};
