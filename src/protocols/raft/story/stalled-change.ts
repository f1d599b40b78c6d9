/** Concludes a membership change that lacks its majority. A server uses a configuration before it is committed (§4.1). */
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { halves, majority } from '#protocols/raft/node/configuration.ts';
import type { Durable, Message, ServerState, State } from '#protocols/raft/node/state.ts';
import { raftConclusionStrings } from '#protocols/raft/strings/en-conclusion.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf } from '#protocols/raft/verify/records.ts';
import { settledConfig } from './members.ts';

export function tellStalledChange(
  { world, scenario, observed }: EndOfRun<State, Message, Durable, RaftObserved>,
  language: Language,
): readonly Statement[] {
  const servers = serversIn(world, scenario);
  if (settledConfig(world, servers) !== null) return [];
  const changing = runningAmong(world, servers)
    .map((node) => memoryOf(world.nodes[node])!)
    .filter(({ configIndex }) => configIndex > observed.committed.length);
  const unreachedVoters = ({ env, config }: ServerState) =>
    halves(env, config).find((voters) => contactsOf(world, env.self, voters).length < majority(env, voters.length));
  // Any server that has the entry and reaches its majorities could still commit it.
  const state = changing.find(({ role }) => role === 'leader') ?? changing[0];
  if (state === undefined || !changing.every(unreachedVoters)) return [];
  const voters = unreachedVoters(state)!;
  const contacts = contactsOf(world, state.env.self, voters);
  const missing = voters.filter((node) => !contacts.includes(node));
  const text = raftConclusionStrings[language].stalledChange(
    majority(state.env, voters.length),
    voters.length,
    missing,
  );
  return [{ rank: 'blocked', isLasting: true, text }];
}
