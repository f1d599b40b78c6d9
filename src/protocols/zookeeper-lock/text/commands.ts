/** What the clients of a ZooKeeper lock understand beside the commands of all lock services. */
import { languageOf } from '#protocols/locks/text/commands.ts';

const USAGE = { elect: 'elect x', leader: 'leader x', revoke: 'revoke x', 'use-session': 'use-session 1' };

export const zookeeperCommands = languageOf(USAGE, Object.values(USAGE));
