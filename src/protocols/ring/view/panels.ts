/** The ring's panels: the ring itself, the copies of each key, pending operations, repairs and read staleness. */
import { valueAt } from '#base/key-table.ts';
import { joinClauses } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Panel, Statement, TableCell } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { memoryOf, type RingMoment } from '#protocols/ring/verify/records.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import { numberSetting, quorumOf, booleanSetting } from '#protocols/ring/node/settings.ts';
import type { RingStrings } from '#protocols/ring/strings/en.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { copyText } from './notation.ts';
import { withinVersions } from './pbs.ts';
import { listPending } from '#protocols/ring/verify/repairs.ts';
import { agreementOf, ringContents, type RingContents } from './contents.ts';
import { membershipLines, ringPanelOf } from './ring-panel.ts';
import { ringRoster } from './roster.ts';

export function panelsOf(
  moment: RingMoment,
  observed: RingObserved,
  run: readonly Moment[] | undefined,
  { view }: RingStrings,
): readonly Panel[] {
  const contents = ringContents(moment, observed, run);
  const titles = (
    id: 'ring' | 'membership' | 'copies' | 'requests' | 'staleness' | 'repair',
    tab: keyof ViewStrings['tabs'],
  ) => {
    const { title, empty } = view[id];
    return { id, title, tab: view.tabs[tab], empty };
  };
  const picture = contents === null ? { owners: [], arcs: [], keys: [] } : ringPanelOf(contents, view);
  const offstage = contents === null ? observed.servers : ringRoster(moment.world, observed, contents.ring).offstage;
  const drawn = observed.servers.filter((node) => !offstage.includes(node));
  const { key, agreement } = view.copies;
  return [
    { type: 'ring', form: 'ring', ...titles('ring', 'ring'), ...picture, lines: [] },
    {
      type: 'statements',
      ...titles('membership', 'membership'),
      statements: contents === null ? [] : membershipLines(contents, view),
    },
    {
      type: 'table',
      ...titles('copies', 'copies'),
      hasNoIds: true,
      columns: [key, agreement, ...drawn],
      rows: contents === null ? [] : contents.keys.map((name) => copiesOf(contents, drawn, name, view.copies)),
    },
    { type: 'statements', ...titles('requests', 'requests'), statements: requestLines(moment, observed, view) },
    { type: 'statements', ...titles('staleness', 'requests'), statements: stalenessLines(observed, view) },
    { type: 'statements', ...titles('repair', 'repair'), statements: repairLines(moment, observed, view) },
  ];
}

/** One row per key and one column per server, showing its position in the preference list, its copy and its hints. */
function copiesOf(contents: RingContents, servers: readonly NodeId[], key: string, says: ViewStrings['copies']) {
  const { state, natural } = agreementOf(contents, key);
  const agreement: TableCell = {
    text: says.states[state],
    mood: state === 'agreed' ? 'good' : state === 'lost' ? 'bad' : 'warn',
  };
  const cells = servers.map((node) => copyCell(contents, key, node, natural.indexOf(node), says));
  return { node: null, cells: [key, agreement, ...cells] };
}

/** `place` is the index in the preference list, or -1. */
function copyCell(
  { disks }: RingContents,
  key: string,
  node: NodeId,
  place: number,
  says: ViewStrings['copies'],
): TableCell {
  const { store, hints = {} } = disks.get(node) ?? {};
  const item = valueAt(store, key)?.item ?? null;
  const kept = Object.entries(hints).flatMap(([home, slots]) =>
    valueAt(slots, key) === undefined ? [] : [says.hint(home, copyText(valueAt(slots, key)!.item, says))],
  );
  const listed = place >= 0;
  const own = item !== null ? [copyText(item, says)] : listed ? [says.nothing] : [];
  const text = joinClauses([...own, ...kept]);
  const odd = item === null || cellsOf(item).length > 1;
  return {
    text: listed ? `${says.places[place] ?? place + 1} ${text}` : text,
    mood: !listed ? 'muted' : odd ? 'warn' : 'plain',
  };
}

function requestLines(
  { world }: RingMoment,
  observed: RingObserved,
  { requests: says }: ViewStrings,
): readonly Statement[] {
  return observed.servers.flatMap((node) =>
    Object.values(memoryOf(world.nodes[node])?.requests ?? {}).map((request) => {
      const mood = request.answered ? 'muted' : request.rounds > 0 ? 'bad' : 'plain';
      return statement(mood, says.line(node, request, quorumOf(observed, request.kind)), 'Dynamo §4.5', node);
    }),
  );
}

function repairLines(
  { world: { now } }: RingMoment,
  { waiting, comparisons }: RingObserved,
  { repair: says }: ViewStrings,
): readonly Statement[] {
  return [
    ...waiting
      .flatMap(listPending)
      .map(({ what, node, home, key, since }) =>
        statement(
          'warn',
          says[what](node, home, key, now - since),
          what === 'hint' ? 'Dynamo §4.6' : 'Dynamo §5',
          node,
        ),
      ),
    ...comparisons
      .toSorted((a, b) => b.at - a.at)
      .map(({ pair, at, equal, compared, keys }) => {
        const mood = equal ? 'muted' : keys.length > 0 ? 'good' : 'warn';
        return statement(mood, says.compared(pair, now - at, equal, compared, keys), 'Dynamo §4.7', pair[0]);
      }),
  ];
}

/** Compares this run's staleness with the theory for random quorums of fixed size. */
function stalenessLines(observed: RingObserved, { staleness: says }: ViewStrings): readonly Statement[] {
  const { reads, behind } = observed.staleness;
  if (reads === 0) return [];
  const [n, r, w] = [numberSetting(observed, 'copies'), quorumOf(observed, 'get'), quorumOf(observed, 'put')];
  const upTo = (k: number) => behind.slice(0, k).reduce((sum, count) => sum + count, 0);
  return [
    statement(upTo(1) === reads ? 'good' : 'warn', says.measured(reads, reads - upTo(1))),
    ...[1, 2, 3].map((k) =>
      statement('plain', says.within(k, upTo(k), reads, withinVersions(n, r, w, k)), 'Bailis et al. 2012, PBS'),
    ),
    statement('muted', r + w > n ? says.strict(n, r, w, booleanSetting(observed, 'sloppy')) : says.partial(n, r, w)),
  ];
}
