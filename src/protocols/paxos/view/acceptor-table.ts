/**
 * The main picture of Paxos: what each server has promised, accepted and learned. The cells show only what the server
 * itself knows. The conclusion below them says what is chosen.
 */
import type { Conclusion, TableCell, TablePanel, TableRow } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Roles } from '#protocols/paxos/node/roles.ts';
import type { ViewStrings } from '#protocols/paxos/strings/en-view.ts';
import { firstChoices, votersFor, type PaxosObserved, type PaxosWorld } from '#protocols/paxos/verify/observer.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { toneOf } from './tone.ts';

/** Single-decree Paxos has only one slot. */
const DECISION = '1';

export function acceptorTable(world: PaxosWorld, observed: PaxosObserved, strings: ViewStrings): TablePanel {
  const { roles } = observed;
  const withRole = roles === null ? [] : [...roles.proposers, ...roles.acceptors, ...roles.learners];
  return {
    type: 'table',
    id: 'servers',
    ...strings.panels.servers,
    columns: strings.table.columns,
    rows: Object.keys(world.nodes)
      .filter((node) => withRole.includes(node))
      .map((node) => rowOf(node, world, roles!, strings)),
    conclusion: conclusionOf(observed, strings),
  };
}

function rowOf(node: NodeId, { nodes }: PaxosWorld, roles: Roles, { table, matrix }: ViewStrings): TableRow {
  const state = memoryOf(nodes[node]);
  const { promised = 0, vBal = 0, vVal = null } = latestOf(nodes[node]) ?? {};
  const chosen = state?.chosen ?? null;
  const blank = roles.acceptors.includes(node) ? table.none : table.notAcceptor;
  const promise: TableCell = {
    text: table.ballot(promised),
    epoch: promised,
    tile: { state: 'learned', description: matrix.promised(node, promised) },
  };
  const vote = (value: string): TableCell => ({
    text: value,
    epoch: vBal,
    tile: {
      state: chosen === null ? 'accepted' : chosen.value === value ? 'learned' : 'doomed',
      subject: value,
      corner: ballotLabel(vBal),
      description: matrix.vote(node, value, vBal),
      decision: chosen?.value === value ? DECISION : undefined,
    },
  });
  const learned: string | TableCell =
    chosen === null
      ? table.none
      : {
          text: chosen.value,
          epoch: chosen.ballot,
          tile: {
            state: 'learned',
            description: table.learned(node, chosen.value),
            decision: DECISION,
            subject: chosen.value,
          },
        };
  const ballot = state?.ballot ?? 0;
  return {
    node,
    server: {
      tone: state === null ? 'down' : toneOf(state),
      epoch: ballot === 0 ? null : ballot,
      role: ballot === 0 ? '' : table.proposer,
    },
    cells: [node, promised === 0 ? blank : promise, vVal === null ? blank : vote(vVal), learned],
  };
}

function conclusionOf(observed: PaxosObserved, { table, lines }: ViewStrings): Conclusion {
  const choices = firstChoices(observed);
  if (choices.length === 0) {
    const need = observed.roles?.phase2;
    const rule = statement('plain', table.chosenOnce(typeof need === 'number' ? need : null));
    return { mood: 'plain', headline: lines.notChosen, lines: [rule] };
  }
  return {
    mood: choices.length === 1 ? 'good' : 'bad',
    headline: table.chosen(choices.map(({ chosen }) => chosen!)),
    lines: choices.map((record) =>
      statement('plain', table.acceptedBy(votersFor(record, record.chosen), record.chosen!, record.ballot)),
    ),
  };
}
