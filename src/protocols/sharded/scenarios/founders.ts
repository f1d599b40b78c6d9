import type { Founders } from '#model/start.ts';
import { LIMITS } from '#model/world.ts';
import { allGroups, dataGroups, membersOf } from '#protocols/sharded/node/layout.ts';
import { hasOwnServers, membershipOf } from '#protocols/sharded/verify/records.ts';

/** A server in the plan keeps its place in its group. Groups share their servers if there are too few. */
export const shardedFounders: Founders = {
  listedIn: (scenario) => (hasOwnServers(scenario) ? scenario.servers : []),
  resize: (config, servers) => ({ ...config, ownServers: hasOwnServers({ servers, config }) }),
  /** The controller has one server. The groups keep their size unless `replicas` is given, as far as the limit allows. */
  serversFor(scenario, settings) {
    const changesGroups = 'groups' in settings || 'replicas' in settings;
    if (!changesGroups || !hasOwnServers(scenario) || settings['ownServers'] === false) return undefined;
    const groups = dataGroups(membershipOf({ ...scenario, config: { ...scenario.config, ...settings } })).length;
    const size = Number(settings['replicas'] ?? membersOf(membershipOf(scenario), 'g1').length);
    return 1 + groups * Math.min(size, Math.floor((LIMITS.servers - 1) / groups));
  },
  rename(before, after) {
    const [was, is] = [membershipOf(before), membershipOf(after)];
    return new Map(
      allGroups(was).flatMap((group) => membersOf(was, group).map((id, index) => [id, membersOf(is, group)[index]])),
    );
  },
};
