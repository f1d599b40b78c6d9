/**
 * Finds errors in a plan line that do not depend on the state of the run, such as unknown nodes and invalid commands.
 * Errors that depend on the state (`refusal`) are found when the line is executed.
 */
import { envOf } from '#kernel/initial-world.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { LEADER, parseAlias, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { detailed } from './strings/strings.ts';

/** Returns null if the line is valid. May throw a TextError from the plugin's command parser. */
export function planLineProblem(plugin: ProtocolPlugin, scenario: Scenario, choice: Choice): Sentence | null {
  const { servers, clients } = scenario;
  if (choice.type === 'plan') return detailed((strings) => strings.planInPlan);
  const known = [...servers, ...clients];
  const named = nodesOf(choice);
  const shards = [...new Set(servers.flatMap((id) => plugin.protocol.shardOf?.(id) ?? []))];
  const isAlias = (id: string) => [null, ...shards].some((shard) => shard === parseAlias(id)?.shard);
  if (shards.length > 1 && named.includes(LEADER)) return detailed((strings) => strings.leaderOfWhichShard(shards));
  const stranger = named.find((id) => !isAlias(id) && !known.includes(id));
  if (stranger !== undefined) {
    const shard = shards.length > 0 ? parseAlias(stranger)?.shard : null;
    if (shard != null) return detailed((strings) => strings.noShard(shard, shards));
    return detailed((strings) => strings.noNode(stranger, [...known, ...shards.map((one) => `${LEADER}:${one}`)]));
  }
  if (choice.type === 'partition' && !named.some(isAlias) && new Set(named).size < named.length)
    return detailed((strings) => strings.twoGroups);
  if (choice.type !== 'request') return null;
  const { node, command } = choice;
  const operates = plugin.protocol.operates?.(command) === true;
  const env = envOf(plugin.protocol, scenario, node);
  const error = parseError(plugin, command);
  if (!clients.includes(node)) {
    if (operates || error !== null) plugin.protocol.checkOperation?.(command, env);
    return operates ? null : detailed((strings) => strings.notAClient(node, clients));
  }
  if (error !== null && operates) {
    const server = servers.find((id) => accepts(plugin, scenario, id, command)) ?? servers[0]!;
    return detailed((strings) => strings.forServers(node, command, server));
  }
  if (error !== null) throw error;
  plugin.protocol.checkCommand?.(command, env);
  return null;
}

function accepts({ protocol }: ProtocolPlugin, scenario: Scenario, server: NodeId, command: string): boolean {
  try {
    protocol.checkOperation?.(command, envOf(protocol, scenario, server));
    return true;
  } catch {
    return false;
  }
}

/** Returns null if the text is a client's command. */
function parseError({ commands }: ProtocolPlugin, text: string): unknown {
  try {
    commands.parse(text);
    return null;
  } catch (error) {
    return error;
  }
}
