/** The English sentences of primary-backup's rounds. The table that uses them is in `story/`. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { commandText, does, shortList } from '#model/strings/en-phrases.ts';
import type { ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { Blocked, EarlyEnd, Level } from '#protocols/primary-backup/node/state.ts';

type Nodes = readonly NodeId[];

const EARLY: { readonly [why in EarlyEnd]: string } = {
  timeout: 'The wait for replicas times out',
  degraded: 'Semi-synchronous replication is off',
  cancelled: 'The wait for replicas is cancelled',
};

const STEP_DOWNS: { readonly [why in ServerNotes['steps-down']['why']]: string } = {
  'new-epoch': 'it has heard of a newer epoch',
  'no-majority': 'it has not heard from a majority',
  operator: 'the operator has told it to follow another server',
  switchover: 'a replica is ready to replace it',
};

const position = (last: number): string => (last === 0 ? 'an empty log' : `the log up to entry ${last}`);

const en = {
  names: {
    refused: 'Request refused',
    write: 'Write',
    replicate: 'Replicate',
    acknowledge: 'Acknowledge',
    read: 'Read',
    redirect: 'Not the primary',
    connection: 'Replica lost',
    fullCopy: 'Full copy',
    rollback: 'Rollback',
    stuck: 'Cannot follow',
    semiSync: 'Semi-sync',
    suspicion: 'Suspicion',
    failover: 'Failover',
    promotion: 'Promotion',
    stepDown: 'Step down',
    operator: 'Operator',
  },
  roles: { primary: 'the primary', monitor: 'the monitor' },
  logs: (node: NodeId, command: string, index: number, replicas: number, level: Level) =>
    `${node} logs ${commandText(command)} as entry ${index}, and ${
      replicas === 0
        ? 'does not wait for any replica'
        : `waits until ${quantity(replicas, 'replica has', 'replicas have')} ${level} it`
    }.`,
  acknowledges(node: NodeId, index: number, by: Nodes, level: Level, early: EarlyEnd | null, fallsBack: boolean) {
    if (early !== null)
      return `${EARLY[early]}, so ${node} acknowledges entry ${index} anyway${fallsBack ? ' and falls back to asynchronous replication' : ''}.`;
    return by.length === 0
      ? `${node} acknowledges entry ${index}, although no replica has confirmed it.`
      : `${does(by, 'has', 'have')} ${level} entry ${index}, so ${node} acknowledges it.`;
  },
  receive: (nodes: Nodes, from: NodeId, last: number) =>
    `${does(nodes, 'receives', 'receive')} ${from}’s log up to entry ${last}.`,
  reads: (node: NodeId, client: NodeId, index: number, hidden: number, isReplica: boolean) =>
    `${node}${isReplica ? ', a replica,' : ''} serves ${client}’s read from ${position(index)}${
      hidden === 0 ? '' : `, without its ${quantity(hidden, 'later entry', 'later entries')}`
    }.`,
  notPrimary: (node: NodeId, client: NodeId) => `${node} is not the primary, so it rejects ${client}’s request.`,
  discards: (node: NodeId, after: number, commands: readonly string[]) =>
    `${node} discards ${after === 0 ? 'its entries' : `its log after entry ${after}`}${
      commands.length === 0 ? '' : `, including ${shortList(commands.map(commandText))}`
    }.`,
  cannotFollow: (node: NodeId, primary: NodeId, why: Blocked) =>
    `${node} cannot follow ${primary}${why === 'diverged' ? ', because their logs have diverged' : ''}. The operator has to repair it.`,
  chooses: (node: NodeId, chosen: NodeId, epoch: number, last: number) =>
    `${node} chooses ${chosen}, which has ${position(last)}, as the primary of epoch ${epoch}.`,
  promoted: (node: NodeId, epoch: number, last: number, by: ServerNotes['promoted']['by']) =>
    `${by === 'election' ? `${node} is elected` : `The ${by} makes ${node}`} the primary of epoch ${epoch}. It has ${position(last)}.`,
  stepsDown: (node: NodeId, why: ServerNotes['steps-down']['why']) => `${node} steps down, because ${STEP_DOWNS[why]}.`,
};

export type StoryStrings = typeof en;

export const primaryBackupStoryStrings = defineStrings('primaryBackupStory', en);
