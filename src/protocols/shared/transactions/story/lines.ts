/** The lines that the stories of the commit protocols share. */
import { clientsIn } from '#model/clients.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Line, Reply, Scene } from '#model/story/story.ts';
import type { ClientDurable } from '#protocols/shared/client/node/client.ts';
import type { Reads, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { requestOf } from '#protocols/shared/transactions/node/placement.ts';
import type { Named, TransactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';

type Setting = Pick<Scene, 'world' | 'scenario'>;
type About = { readonly tid: TransactionId };
type LockWait = About & { readonly keys: readonly string[]; readonly blockers: readonly string[] };

export function nameOf(tid: TransactionId, { world, scenario }: Setting): Named {
  const { client, seq } = requestOf(tid);
  const begun = (id: NodeId): number => (world.nodes[id]?.durable as ClientDurable | null | undefined)?.operations ?? 0;
  return {
    client,
    isLatest: seq >= begun(client),
    isOnly: clientsIn(world, scenario).every((other) => other === client || begun(other) === 0),
  };
}

/** For `same`: the notes about one transaction share a sentence. */
export const byTransaction = ({ tid }: About): string => tid;

export interface ParticipantLines {
  readonly 'waits-for-locks': Line<LockWait, Setting>;
  readonly 'gives-up-locks': Line<LockWait, Setting>;
  readonly 'votes-no': Line<About & { readonly operation: string; readonly found: string | null }, Setting>;
}

export function participantLines(strings: TransactionStoryStrings): ParticipantLines {
  const { names } = strings;
  return {
    'waits-for-locks': {
      name: names.lockWait,
      weight: 'step',
      say: ({ tid, keys, blockers }, group) =>
        strings.waitsForLocks(
          group.nodes,
          nameOf(tid, group),
          keys,
          blockers.map((other) => nameOf(other, group)),
        ),
    },
    'gives-up-locks': {
      name: names.lockTimeout,
      weight: 'step',
      say: ({ tid, keys }, group) => strings.givesUpLocks(group.nodes, nameOf(tid, group), keys),
      why: () => strings.whyGivesUpLocks,
    },
    'votes-no': {
      name: names.vote,
      weight: 'step',
      say: ({ tid, operation, found }, group) => strings.votesNo(group.nodes[0]!, nameOf(tid, group), operation, found),
    },
  };
}

/** Returns undefined, which keeps the usual sentence, if the client has not heard the outcome. */
export function outcomeLine(
  { outcome, result }: Reply,
  strings: TransactionStoryStrings,
): Line<Reply, Pick<Scene, 'node'>> | undefined {
  // A client that gives up has no result.
  if (outcome === 'unknown' || result === null) return undefined;
  return {
    name: strings.names.reply,
    weight: 'result',
    same: ({ op }) => op,
    say: (_, { node }) => (outcome === 'ok' ? strings.committed(node, result as Reads) : strings.aborted(node)),
  };
}
