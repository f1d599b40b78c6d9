/** How servers and messages are shown: the role and ballot of a server, and a label for each message. */
import { toObject } from '#base/key-table.ts';
import type { Tone } from '#model/panels/panels.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { keyValueLabel, type KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { hasLeader, isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import type { Message, Proposal, ReportedVote, ServerDurable } from '#protocols/multi-paxos/node/state.ts';
import type { ServerState, Snapshot, Value } from '#protocols/multi-paxos/node/state.ts';
import { valueText } from '#protocols/multi-paxos/node/value-text.ts';
import { multiPaxosCommands } from '#protocols/multi-paxos/text/commands.ts';
import type { ViewStrings } from '#protocols/multi-paxos/strings/en-view.ts';
import { writeValue } from '#model/value-text.ts';

const TONES = {
  leading: 'leading',
  preparing: 'seeking',
  proposing: 'seeking',
  follower: 'following',
  nonMember: 'learning',
} as const satisfies { readonly [standing: string]: Tone };

export function shownRole(state: ServerState): keyof typeof TONES {
  if (state.role !== 'follower') return state.role;
  if (!membersNow(state).includes(state.env.self)) return 'nonMember';
  return openProposal(state) === null ? 'follower' : 'proposing';
}

export function toneOf(state: ServerState): Tone {
  return TONES[shownRole(state)];
}

/** Returns the slot in progress in a per-slot variant, and otherwise null. */
function openProposal({ env, proposals }: ServerState): Proposal | null {
  return isPerSlot(env) ? (Object.values(proposals)[0] ?? null) : null;
}

/** Returns the server's own ballot, its leader's, or the one that it has promised, or null if there is none yet. */
export function ballotShown(state: ServerState): number | null {
  const { role, env, leader, promised } = state;
  const open = openProposal(state);
  if (role !== 'follower') return state.ballot;
  if (open !== null) return open.ballot;
  const ballot = hasLeader(env) ? Math.max(leader, promised) : promisedShown(state);
  return ballot === 0 ? null : ballot;
}

/** Returns the promise for all slots or, in per-slot variants, the promise for the last slot. */
export function promisedShown(kept: ServerState | ServerDurable): number {
  const last = kept.promises.items.at(-1) ?? 0;
  return 'env' in kept && isPerSlot(kept.env) ? last : Math.max(kept.promised, last);
}

/** A value in a message's label. Exports contain these labels, so they keep the notation `x←1` and `∅`. */
function compactText(value: Value, strings: ViewStrings): string {
  return value.kind === 'no-op' ? '∅' : shortText(valueText(value), strings).replace(' = ', '←');
}

export const messageView = messageViews<Message, ViewStrings>({
  commands: multiPaxosCommands,
  looks: {
    Prepare: { label: ({ fromSlot, toSlot }, name) => `${name} ${toSlot ?? `${fromSlot}…`}` },
    PrepareReply: {
      kind: 'reply',
      answer: 'yes',
      label: ({ votes }, name) => (votes.length === 0 ? `✓ ${name}` : `✓ ${name} +${votes.length}`),
    },
    Accept: {
      label: ({ slot, value }, _name, strings) =>
        `${slot}: ${'origin' in value ? valueText(value) : compactText(value, strings)}`,
    },
    AcceptReply: { kind: 'reply', answer: 'yes', label: ({ slot }) => `✓ ${slot}` },
    Nack: { kind: 'reply', answer: 'no', label: ({ promised }) => `✗ ${ballotLabel(promised)}` },
    Commit: { label: ({ slot }, name) => `${name} ${slot}` },
    Heartbeat: { kind: 'heartbeat' },
    HeartbeatReply: { kind: 'heartbeatReply' },
    CatchUp: { label: ({ fromSlot }, name) => `${name} ${fromSlot}…` },
    Entries: {
      kind: 'reply',
      label: ({ fromSlot, values }) => `${fromSlot}..${fromSlot + values.length - 1}`,
    },
    InstallSnapshot: { kind: 'snapshot', label: ({ snapshot }, name) => `${name} ≤${snapshot.upTo}` },
  },
  fields: {
    ballot: ballotLabel,
    promised: ballotLabel,
    value: valueText,
    values: (values: readonly Value[]) => values.map(valueText).join(' · '),
    votes: (votes: readonly ReportedVote[], { none }) =>
      votes.map(({ slot, ballot, value }) => `${slot}: ${ballotLabel(ballot)} ${valueText(value)}`).join(' · ') || none,
    snapshot: ({ upTo, configs, machine }: Snapshot) =>
      `≤${upTo} · ${configs.at(-1)!.members.join()} · ${writeValue('store', toObject(machine.store))}`,
  },
});

/**
 * A short form of `valueText`, for cells: `x = 1`, `no-op`, `+c1`. Made from the text, because compacted values
 * are gone.
 */
export function shortText(value: string, { cells }: ViewStrings): string {
  const [word, client] = value.split(' ');
  if (word === 'no-op') return cells.noop;
  if (word === 'members') return cells.config;
  return word === 'register'
    ? `${cells.register}${client}`
    : keyValueLabel(multiPaxosCommands.parse(value) as KeyValueCommand);
}
