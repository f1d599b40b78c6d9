/** The dialog "Your own cluster". */
import { joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

type Sites = readonly string[];

const en = {
  title: 'Your own cluster',
  readyLayouts: 'Ready layouts',
  layouts: {
    threeRegions: 'Three regions',
    threeZones: 'Three zones',
    twoCentres: 'Two data centres',
    tieBreaker: 'Two and a tie-breaker',
    oneSite: 'One site',
  },
  noSites: 'No sites',
  sites: 'Sites and their servers, one site per line',
  siteHint: 'Begin each line with a site and a colon, as in “Dublin: dub-1 dub-2”.',
  spareHint: 'A server in parentheses is a spare: it is not a member until you add it.',
  roundTrips: 'Round trips in ms, as ping shows them',
  client: (id: string) => `Client ${id}`,
  noClient: 'None',
  survive: 'What does it survive?',
  timing: 'Timeouts',
  timings: {
    kept: 'As they are',
    lab: 'Fit the distances',
    etcd: 'Like etcd',
    zookeeper: 'Like ZooKeeper',
  },
  loss: {
    majority: (vital: Sites): string =>
      vital.length === 0
        ? 'A majority survives the loss of any one site.'
        : `No majority is left without ${joinList(vital, 'or')}.`,
    coordinator: (vital: Sites): string =>
      vital.length === 0
        ? 'A transaction needs every site that holds one of its keys.'
        : `No transaction can start without ${joinList(vital, 'or')}, which has the coordinator. Each also needs the sites that hold its keys.`,
    copies: (vital: Sites, quorum: number): string =>
      vital.length === 0
        ? 'Every key keeps a quorum of its copies after the loss of any one site.'
        : `Without ${joinList(vital, 'or')}, a key may not have the ${quantity(quorum, 'copy', 'copies')} that a quorum needs.`,
  },
  problems: {
    noServers: 'name at least one server that is not a spare',
    tooManyServers: (most: number) => `the lab runs at most ${most} servers`,
    tooManySites: (most: number) => `the lab runs at most ${most} sites`,
    noSite: (line: string) => `begin the line '${line}' with its site and a colon, as in 'Dublin: dub-1'`,
    repeated: (name: string) => `'${name}' is used twice; give each site and each server its own name`,
    clientName: (name: string) => `'${name}' is the name of a client; choose another`,
    emptySite: (site: string) => `list the servers of ${site} after the colon, or put a client there`,
    noSpares: 'this protocol cannot add servers while it runs, so it has no spares; remove the parentheses',
    noDistance: 'enter this round trip',
    badDistance: (most: number) => `enter a number up to ${most}`,
  },
  repeatsSteps: 'The run starts again with this cluster, and repeats what you have done so far.',
  submit: 'Run it',
};

export const clusterStrings = defineStrings('own-cluster', en);
