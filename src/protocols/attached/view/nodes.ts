/** The views of programs, services and clients. */
import type { Field } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeView } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import { addressOf, isProgram, isService } from '#protocols/attached/node/names.ts';
import type { Durable, State } from '#protocols/attached/node/state.ts';
import type { ViewStrings } from '#protocols/attached/strings/en-view.ts';
import { clip } from './clip.ts';

const PLAIN = { epoch: null, timer: null } as const;

export function nodeView(
  { state, durable: disk }: NodeRecord<State, Durable>,
  id: NodeId,
  strings: ViewStrings,
): NodeView {
  const { roles, fields: names } = strings;
  const field = (name: string, value: number | string, on: Field['on']): Field => ({ name, value: String(value), on });
  if (isProgram(id)) {
    const fields =
      state?.kind === 'program'
        ? [field(names.received, state.received, 'memory'), field(names.sent, state.sent, 'memory')]
        : [];
    const badges = state?.kind === 'program' ? [strings.traffic(state.received, state.sent)] : [];
    return { ...PLAIN, role: roles.program, tone: 'following', fields, badges };
  }
  if (isService(id)) {
    const fields = [field(names.requests, disk?.kind === 'service' ? disk.data.requests : 0, 'disk')];
    return { ...PLAIN, role: roles.service, label: addressOf(id), tone: 'following', store: true, fields };
  }
  const waiting = Object.entries(state?.kind === 'client' ? state.waiting : {});
  return {
    ...PLAIN,
    role: roles.client,
    tone: waiting.length > 0 ? 'blocked' : 'idle',
    fields: [
      field(names.requests, disk?.kind === 'client' ? disk.requests : 0, 'disk'),
      ...waiting.map(([op, { to, body }]) => field(names.waitsFor(op, to), clip(printJson(body), 200), 'memory')),
    ],
  };
}
