/** What the cards of two-phase and three-phase commit share. */
import { nextNumber, type ActionContext, type ActionRequest } from '#model/actions.ts';
import { linesAhead } from '#model/detours.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { isTransaction } from '#protocols/shared/transactions/node/operations.ts';
import { keysAcross, ownerOf } from '#protocols/shared/transactions/node/placement.ts';

/** Writes one key of each participant, and prefers the user's own. */
export function transactionAt(
  to: NodeId,
  participants: readonly NodeId[],
  { used, keys = [] }: ActionContext,
): ActionRequest {
  const first = nextNumber(used);
  const writes = keysAcross(participants).map((usual, index) => {
    const key = keys.find((one) => ownerOf(one, participants) === ownerOf(usual, participants)) ?? usual;
    return `put ${key} ${first + index}`;
  });
  return { to, command: writes.join('; ') };
}

/** The participants of the transactions that clients have begun or planned, apart from those that `isOver` names. */
export function upcomingParticipants(
  { world, scenario }: ActionContext<ClientState | { readonly kind: 'server' }>,
  participants: readonly NodeId[],
  parse: (command: string) => Plain,
  isOver: (op: string) => boolean,
): readonly NodeId[] {
  const begun = Object.values(world.nodes).flatMap(({ state }) => {
    if (state?.kind !== 'client' || state.current === null) return [];
    const current = isOver(`${state.env.self}.${state.operations}`) ? [] : [state.current];
    return [...current, ...state.queue].map(({ command }) => command);
  });
  const planned = [...linesAhead(scenario, world)].flatMap((one) =>
    one.type === 'request' ? [parse(one.command)] : [],
  );
  return [...begun, ...planned]
    .filter(isTransaction)
    .flatMap(({ ops }) => ops.map(({ key }) => ownerOf(key, participants)));
}
