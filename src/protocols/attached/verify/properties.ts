/** The laws of all workloads, and which of them a run has. */
import type { Law } from '#model/plugin.ts';
import type { Moment } from '#model/world.ts';
import { isRead, type Request } from '#protocols/attached/node/requests.ts';
import type { Durable, Message, State, WorkloadName } from '#protocols/attached/node/state.ts';
import type { LawName } from './calls.ts';
import type { Observed } from './observer.ts';

export type AttachedLaw = Law<State, Message, Durable, Observed>;

type Judges = (moment: Moment) => boolean;

const succeeds: Judges = ({ effects }) => effects.some((effect) => effect.type === 'reply' && effect.outcome === 'ok');

const readsAtTheEnd: Judges = ({ effects }) =>
  effects.some((effect) => {
    const request = effect.type === 'invoke' ? (effect.command as Request) : null;
    return request?.closing !== undefined && isRead(request.body);
  });

const SETS = ['NothingLost', 'NothingInvented'] as const;

const LAWS_OF: { readonly [workload in WorkloadName]: readonly LawName[] } = {
  echo: ['EchoMatches'],
  'unique-ids': ['UniqueIds'],
  broadcast: SETS,
  'g-set': SETS,
  'g-counter': ['CounterAddsUp'],
  'pn-counter': ['CounterAddsUp'],
  'lin-kv': [],
  'txn-list-append': ['Isolation'],
  'txn-rw-register': ['Isolation'],
  kafka: ['UniqueOffsets', 'OffsetsRise', 'NoRecordSkipped', 'NoRecordLost', 'NoRecordInvented', 'CommittedOffsets'],
};

const EVENTUAL: readonly LawName[] = ['NothingLost', 'CounterAddsUp', 'NoRecordLost'];

function lawNamed(name: LawName, source: string): AttachedLaw {
  return {
    name,
    kind: 'always',
    source,
    judges: name === 'KeepsRunning' ? () => true : EVENTUAL.includes(name) ? readsAtTheEnd : succeeds,
    check: (_moment, _was, { violations }) => violations[name] ?? null,
  };
}

/** `model`: what transactions must keep; `mustBeAvailable`: a share of the operations must succeed. */
export function lawsOf(workload: WorkloadName, model: string, mustBeAvailable: boolean): readonly AttachedLaw[] {
  const own = LAWS_OF[workload].map((name): AttachedLaw => {
    const law = lawNamed(name, `Maelstrom, ${workload}`);
    if (name !== 'Isolation') return law;
    return { ...law, isolation: { workload: workload === 'txn-list-append' ? 'list-append' : 'rw-register', model } };
  });
  return [
    ...own,
    ...(mustBeAvailable ? [lawNamed('Availability', 'Maelstrom, availability')] : []),
    lawNamed('KeepsRunning', 'Maelstrom, protocol'),
  ];
}
