import { joinList, roughDuration } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { requestText } from '#model/strings/en-phrases.ts';

const en = {
  request: (client: NodeId, command: string) => `${client}’s ${requestText(command)}`,
  outcomes: { ok: 'succeeds', fail: 'fails', unknown: 'gets no result', waiting: 'has no response' },
  returned: (value: string) => `returns ${value || 'no value'}`,
  took: (time: Millis) => `after ${roughDuration(time)}`,
  stopped: (id: NodeId, status: 'down' | 'paused') => `${id} (${status})`,
  asked: (servers: readonly string[]) =>
    `asked ${servers.length > 3 ? `${servers.length} servers` : servers.join(', ')}`,
  sentLeaderless: 'sent with no working leader',
  leader: (id: NodeId | null) => (id === null ? 'no leader' : `leader: ${id}`),
  violates: (titles: readonly string[]) => `This run violates ${joinList(titles.map((title) => `“${title}”`))}.`,
  afterRound: (name: string) => `after the round “${name}”`,
};

export const stepStrings = defineStrings('compared-steps', en);
