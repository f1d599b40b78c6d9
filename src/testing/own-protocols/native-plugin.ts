/** Runs one of our own protocol files outside the sandbox, for tests that play too many runs to afford it. */
import { now } from '#hosts/own/guest/ambient.ts';
import { describe } from '#hosts/own/guest/describe.ts';
import { step } from '#hosts/own/guest/step.ts';
import { fileScript } from '#hosts/own/guest-script.ts';
import { ownName } from '#model/own-name.ts';
import type { Guest, OwnPlugin } from '#model/own-tests.ts';
import * as api from '#protocols/own/api.ts';
import { readDescription } from '#protocols/own/description.ts';
import { ownPlugin } from '#protocols/own/plugin.ts';
import { runInThisContext } from 'node:vm';

/** The file must use `keyValue`, have no properties of its own and no top-level state, and read the time only with `Date.now`. */
export function nativePlugin(source: string): OwnPlugin {
  const file = {} as { readonly default: api.Protocol };
  runInThisContext(`(Date) => ${fileScript(source)}`)({ now })(() => api, file);
  const guest: Guest = (_operation, input, state) => step(file.default, JSON.parse(input), state);
  return ownPlugin(ownName(source), readDescription(describe(file.default)), guest, true);
}
