/** The English sentences about the master and sessions, for Chubby's rounds. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { nodeList } from '#model/strings/en-phrases.ts';
import type { EventKind } from '#protocols/chubby/node/messages.ts';
import type { NoteParams } from '#protocols/chubby/node/notes.ts';
import { EVENTS, REFUSALS } from './en-notes.ts';

const OBSTACLES = {
  'fail-over': () => 'the fail-over is complete',
  held: (file: string) => `${file} is free`,
  'lock-delay': (file: string) => `the lock-delay of ${file} has passed`,
};

const en = {
  master: 'the master',
  names: {
    masterLease: 'Master lease',
    jeopardy: 'Jeopardy',
    safe: 'Safe again',
    file: 'File',
    cache: 'Cache',
    event: 'Event',
    sequencer: 'Sequencer',
  },
  grants: (node: NodeId, { client, file, generation, shared }: NoteParams['lock-granted']) =>
    `${node} grants ${file} to ${client}${shared ? ' as a reader' : ''}, in lock generation ${generation}.`,
  whyGeneration:
    'The generation grows whenever the lock goes from free to held. It is the fencing token in a sequencer.',
  blocks: (node: NodeId, { client, file, why }: NoteParams['call-blocked']) =>
    `${node} holds back ${client}’s call until ${OBSTACLES[why](file)}.`,
  refuses: (node: NodeId, { client, file, why, handle }: NoteParams['call-refused']) =>
    `${node} refuses a call from ${client}. ${REFUSALS[why](file, handle)}`,
  releases: (node: NodeId, { client, file, held }: NoteParams['lock-released']) =>
    held
      ? `${node} releases ${file} for ${client}.`
      : `${node} ignores ${client}’s unlock, because it does not hold ${file}.`,
  endsSession: (node: NodeId, { client, why }: NoteParams['ends-session']) =>
    why === 'expired'
      ? `${client}’s lease runs out on ${node}, which proposes to end the session.`
      : `${node} proposes to end ${client}’s session for an operator.`,
  delays: (node: NodeId, { file, delay }: NoteParams['lock-delayed']) =>
    `The holder’s session has ended without an unlock, so ${node} keeps ${file} unavailable for ${delay} ms.`,
  whyDelay: 'The lock-delay gives the former holder’s requests time to arrive before there is a new holder.',
  delayOver: (node: NodeId, file: string) =>
    `The lock-delay has passed, so ${node} proposes to make ${file} available.`,
  takesOver: (node: NodeId, { sessions, lease }: NoteParams['becomes-master']) =>
    `${node} becomes the master, and recovers ${quantity(sessions, 'session')} with a lease of ${lease} ms.`,
  servesAgain: (node: NodeId) =>
    `Every session has acknowledged the fail-over or ended, so ${node} serves calls again.`,
  losesLease: (node: NodeId) => `${node}’s master lease has run out, so it stops extending sessions and serving reads.`,
  leaseOver: (client: NodeId) => `${client}’s local lease has run out`,
  graceOver: (client: NodeId) => `${client}’s grace period is over`,
  inJeopardy: (client: NodeId, grace: number) =>
    `${client}’s local lease has run out, so it blocks its calls and looks for a master for up to ${grace} ms.`,
  expires: (cause: string, client: NodeId) => `${cause}, so ${client} empties its cache and asks for a new session.`,
  writeWaits: (node: NodeId, { client, file, caches }: NoteParams['write-waits']) =>
    `${node} holds back ${client}’s change, because ${nodeList(caches)} may have cached ${file}.`,
  hears: (client: NodeId, kind: EventKind, file: string) => `${client} receives an event. ${EVENTS[kind](file)}`,
  readsCache: (client: NodeId, file: string, contents: string | null) =>
    `${client} ${contents === null ? `finds ${file} empty in` : `reads ${file} = ${contents} from`} its cache, without asking the master.`,
};

export const chubbyStoryStrings = defineStrings('chubbyStory', en);
