/** An operator's commands: `slowdown 3` for a storage node, and `drain r2` and the like for the balancer. */
import type { Env } from '#model/protocol.ts';
import { isSlowdown, parseSlowdown } from '#protocols/load/text/commands.ts';
import { isOperatorCommand, parseOperatorCommand } from '#protocols/proxy/text/commands.ts';
import { roleOf, type Role } from '#protocols/store/node/topology.ts';
import { storeError } from '#protocols/store/strings/errors.ts';

function roleFor(text: string): Role | null {
  if (isSlowdown(text)) return 'storage';
  return isOperatorCommand(text) ? 'balancer' : null;
}

/** For `Protocol.operates`. */
export function isOperation(text: string): boolean {
  return roleFor(text) !== null;
}

/** For `Protocol.checkOperation`. */
export function checkOperation(text: string, { self }: Env): unknown {
  if (roleFor(text) !== roleOf(self)) throw storeError((strings) => strings.notForNode(text, self));
  return parseSlowdown(text) ?? parseOperatorCommand(text);
}
