/** The part of Raft's texts that a protocol embeds when it uses Raft as its log. It mirrors `groupStringsOf`. */
import { RAFT_GROUP } from '#protocols/raft/node/group.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import type { RaftGroupStrings } from '#protocols/raft/strings/group.ts';
import { raftChinese } from './zh-raft.ts';

type Part = 'notes' | 'properties' | 'timers' | 'settings' | 'values';

function only<P extends Part>(part: P, names: readonly string[]): RaftGroupStrings[P] {
  const entries = Object.entries(raftChinese[part]).filter(([name]) => names.includes(name));
  return Object.fromEntries(entries) as RaftGroupStrings[P];
}

const { notes, properties, timers } = raftGroupChecker;
const { settings } = RAFT_GROUP;

/** The rules that are off are not passed on, because they belong to the embedding protocol. */
const groupNotes: RaftGroupStrings['notes'] = Object.fromEntries(
  Object.entries(only('notes', Object.keys(notes))).map(([name, say]) => [name, (params, node) => say(params, node)]),
);

export const raftGroupChinese = {
  ...raftChinese,
  notes: groupNotes,
  properties: only(
    'properties',
    properties.map(({ name }) => name),
  ),
  timers: only('timers', timers),
  settings: only(
    'settings',
    settings.map(({ key }) => key),
  ),
  values: only(
    'values',
    settings.flatMap((one) => ('options' in one ? one.options : 'unit' in one ? [one.unit] : [])),
  ),
};
