import { joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  grid: (title: string) => `${title}: one row per copy of the log. Arrow keys move from cell to cell.`,
  position: 'position',
  positions: (from: number, to: number) => (from === to ? `position ${from}` : `positions ${from} to ${to}`),
  entries: (count: number) => quantity(count, 'entry', 'entries'),
  ofWhich: (count: number, what: string) => `${count} ${what}`,
  nothing: 'nothing',
  snapshot: 'snapshot',
  cell: (owner: string, positions: string, facts: readonly string[]) => `${owner}, ${positions}: ${facts.join(', ')}`,
  stages: { received: 'received', synced: 'synced to disk', applied: 'applied' },
  reached: (stages: readonly string[]) => `${joinList(stages)} up to here`,
  missing: { synced: 'not synced to disk', applied: 'not applied' },
  acknowledged: 'acknowledged',
  fates: { 'at-risk': 'at risk', divergent: 'divergent', lost: 'lost', missing: 'missing', mistake: 'mistaken' },
  folded: '×12 stands for 12 entries',
  colours: (epoch: string) => `Each ${epoch} has its own colour`,
  legend: 'Legend',
};

export const logRulerStrings = defineStrings('logRuler', en);
