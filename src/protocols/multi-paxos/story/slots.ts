/** The lines of Multi-Paxos's story about phase 2, learning and reads. */
import { joinSentences } from '#base/prose.ts';
import { isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { adoptsHighest, discardedWrites, notesOf, tallyOf, type LogLines, type LogScene } from './scene.ts';
import { withUncounted } from './uncounted.ts';

const byProposal = ({ ballot, slot }: { readonly ballot: number; readonly slot: number }) => [ballot, slot];

/** Follows a sentence with the writes that its servers give up. */
function withDiscards(
  strings: MultiPaxosStoryStrings,
  { scenes }: { readonly scenes: readonly LogScene[] },
  text: string,
): string {
  const losers = scenes.filter((scene) => discardedWrites(scene).length > 0);
  if (losers.length === 0) return text;
  return joinSentences([
    text,
    strings.discards(
      losers.map(({ node }) => node),
      [...new Set(losers.flatMap(discardedWrites))],
    ),
  ]);
}

export function phase2Lines(strings: MultiPaxosStoryStrings): LogLines {
  const { names } = strings;
  return {
    proposes: {
      name: names.accept,
      weight: 'step',
      say(proposal, group) {
        const counted = group.also('promise-counted');
        const { prepared, env } = group.state;
        const promises = counted?.promises ?? (prepared.length > 0 ? prepared : [group.node]);
        const text =
          proposal.why === 'adopted'
            ? strings.adopts(group.node, proposal, promises, adoptsHighest(group))
            : strings.proposes(group.node, proposal, counted !== undefined);
        if (!isPerSlot(env)) return text;
        const { ballot, slot } = proposal;
        return withUncounted(strings, group, { ballot, fromSlot: slot, toSlot: slot }, promises, text);
      },
    },
    accepted: {
      name: names.accepted,
      weight: 'detail',
      same: byProposal,
      say: ({ slot, value }, group) => withDiscards(strings, group, strings.accepts(group.nodes, slot, value)),
    },
    'accept-refused': {
      name: names.rejected,
      weight: 'detail',
      same: ({ ballot }) => ballot,
      say: ({ from }, { nodes }) => strings.refusesAccept(nodes, from),
    },
    chosen: {
      name: names.chosen,
      weight: 'result',
      say: ({ slot, value, acks }, { node }) => strings.chooses(node, acks, slot, value),
      quorum: ({ slot, acks }, group) => tallyOf(acks, slot, group),
    },
    'window-full': {
      name: names.window,
      weight: 'detail',
      say: ({ slot }, { node }) => strings.windowIsFull(node, slot),
      same: ({ slot }) => slot,
    },
    'waits-for-members': { name: names.members, weight: 'step', retry: true },
    'sends-again': {
      name: names.resend,
      weight: 'step',
      retry: true,
      isTentative: true,
      same: ({ ballot }) => ballot,
      say: ({ slot, to }, { node }) => strings.resends(node, slot, to),
    },
  };
}

export function learningLines(strings: MultiPaxosStoryStrings): LogLines {
  const { names } = strings;
  return {
    learned: {
      name: names.learn,
      weight: 'detail',
      same: (_, scene) => notesOf(scene, 'learned').map(({ slot, value }) => [slot, value]),
      skip: (_, scene) => scene.also('accepted') !== undefined,
      say: (_, group) => withDiscards(strings, group, strings.learns(group.nodes, notesOf(group, 'learned'))),
    },
    'vote-is-of-another-ballot': {
      name: names.learn,
      weight: 'detail',
      same: ({ slot }) => slot,
      say: ({ slot }, { nodes }) => strings.cannotTell(nodes, slot),
    },
    'admin-repeated': { name: names.duplicate, weight: 'step' },
    'duplicate-skipped': { name: names.duplicate, weight: 'step' },
    'duplicate-executed': { name: names.duplicate, weight: 'step' },
    'sends-entries': {
      name: names.catchUp,
      weight: 'step',
      retry: true,
      say: ({ to, fromSlot, toSlot }, { node }) => strings.sendsEntries(node, to, fromSlot, toSlot),
    },
    'sends-snapshot': {
      name: names.catchUp,
      weight: 'step',
      retry: true,
      say: ({ to, upTo }, { node }) => strings.sendsSnapshot(node, to, upTo),
    },
    'snapshot-installed': {
      name: names.catchUp,
      weight: 'result',
      same: ({ from, upTo }) => [from, upTo],
      say: ({ from, upTo }, group) => withDiscards(strings, group, strings.installsSnapshot(group.nodes, from, upTo)),
    },
    'proposes-elsewhere': {
      name: names.slotLost,
      weight: 'step',
      say: ({ slot, value, other }, { node }) => strings.losesSlot(node, slot, value, other),
    },
  };
}

export function readLines(strings: MultiPaxosStoryStrings): LogLines {
  const read = {
    name: strings.names.read,
    weight: 'step',
    same: (_: unknown, { world }: LogScene) => world.seq,
  } as const;
  return {
    'read-round-began': { ...read, say: (_, { node }) => strings.checksLeadership(node) },
    'read-confirmed': {
      ...read,
      name: strings.names.readConfirmed,
      say: (_, { node }) => strings.leadershipConfirmed(node),
    },
    'read-waits-for-own-ballot': { ...read, givesReason: true },
    'read-unconfirmed': read,
    // The heartbeat round that replaces the lease is narrated instead.
    'lease-expired': null,
    'read-by-lease': { ...read, say: (_, { node }) => strings.readsByLease(node) },
    'read-local': { ...read, say: ({ client }, { node }) => strings.readsLocally(node, client) },
  };
}
