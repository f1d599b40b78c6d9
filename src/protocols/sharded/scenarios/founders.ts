import type { Founders } from '#model/start.ts';
import { allGroups, membersOf } from '#protocols/sharded/node/layout.ts';
import { hasOwnServers, membershipOf } from '#protocols/sharded/verify/records.ts';

/** A server in the plan keeps its place in its group. Groups share their servers if there are too few. */
export const shardedFounders: Founders = {
  listedIn: (scenario) => (hasOwnServers(scenario) ? scenario.servers : []),
  resize: (config, servers) => ({ ...config, ownServers: hasOwnServers({ servers, config }) }),
  rename(before, after) {
    const [was, is] = [membershipOf(before), membershipOf(after)];
    return new Map(
      allGroups(was).flatMap((group) => membersOf(was, group).map((id, index) => [id, membersOf(is, group)[index]])),
    );
  },
};
