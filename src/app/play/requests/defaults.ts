/** What the request dialog offers before the user has typed anything. */
import type { Lab } from '#app/lab.ts';
import { usedIn, usersKeys } from '#app/play/faults/server-actions.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { clientsOf } from '#app/run/branch.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { nextNumber } from '#model/actions.ts';
import { renameIn } from '#model/name-syntax.ts';
import { isOwnCluster } from '#model/plugin.ts';
import type { TypedRequest } from './send.ts';

/** An open task supplies whatever the user has not chosen by opening the dialog from a card. */
export function defaultRequest(
  lab: Lab,
  { client, to, anyClient = false }: Omit<TypedRequest, 'command'>,
): TypedRequest {
  const { guide, exercise } = controllerOf(lab);
  const wanted = guide?.wantedRequests.filter(({ node }) => anyClient || node === client) ?? [];
  const task = (to === null ? undefined : wanted.find((one) => one.to === to)) ?? wanted[0];
  if (task !== undefined) return { command: task.command, client: task.node, to: to ?? task.to ?? null };
  const state = lab.store.getState();
  return { command: (exercise === null ? newWrite(state) : null) ?? nextExample(state), client, to, anyClient };
}

/** Like a card's write, it has a value that neither the script nor the user has used. */
function newWrite(state: LabState): string | null {
  const { branch, cursor } = state;
  const { actions, commands } = branch.plugin;
  if (actions === undefined || commands.usual !== undefined) return null;
  const used = usedIn(branch, cursor);
  const keys = usersKeys(branch, cursor);
  const usual = actions.usualCommand?.({ scenario: branch.scenario, world: momentOf(state).world, used, keys });
  const [example, key] = [commands.examples[0]!, keys[0]];
  const isPut = key !== undefined && /^put \S+ \d+$/.test(example);
  return usual ?? withNumber(isPut ? `put ${key} 1` : example, nextNumber(used));
}

/** The first example with a new number, or each example in turn. */
function nextExample(state: LabState): string {
  const { branch, cursor, language } = state;
  const { usual, examples } = branch.plugin.commands;
  const { nodes } = momentOf(state).world;
  const queued = clientsOf(branch, cursor).flatMap(
    (id) => branch.plugin.views[language].node(nodes[id]!, id).queue ?? [],
  );
  const asked = branch.histories[cursor]!.operations.length + queued.length;
  return usual ?? withNumber(examples[0] ?? '', asked + 1) ?? examples[asked % examples.length] ?? '';
}

function withNumber(example: string, value: number): string | null {
  return /\d$/.test(example) ? example.replace(/\d+$/, String(value)) : null;
}

/** The examples that can work in this cluster, each with its `command` for it. Random tests need the list itself unchanged. */
export function offeredExamples(state: LabState): readonly { readonly example: string; readonly command: string }[] {
  const {
    plugin: { actions, commands },
    scenario,
  } = state.branch;
  const { world } = momentOf(state);
  const own = isOwnCluster(state.branch.plugin, scenario) ? scenario.servers : [];
  const names = new Map(own.map((id, index) => [`n${index + 1}`, id]));
  return commands.examples.flatMap((example) => {
    const named = renameIn(example, (word) => names.get(word) ?? word);
    const command = actions?.adaptExample === undefined ? named : actions.adaptExample(named, { scenario, world });
    const lacksServer =
      actions !== undefined && command?.split(/[\s,]/).some((id) => /^n\d$/.test(id) && !(id in world.nodes));
    return command === null || lacksServer ? [] : [{ example, command }];
  });
}
