/** Which servers are away or back. The subjects' conclusions and the lab's own use the same sentences. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, sitesOrServers } from './en-phrases.ts';

type Nodes = readonly NodeId[];

const en = {
  up: (nodes: Nodes) => `${does(sitesOrServers(nodes), 'is', 'are')} back.`,
  down: (nodes: Nodes) => `${does(sitesOrServers(nodes), 'is', 'are')} down.`,
  paused: (nodes: Nodes) => `${does(sitesOrServers(nodes), 'is', 'are')} paused.`,
  waitsForDisk: (nodes: Nodes) => `${does(nodes, 'is waiting for its disk', 'are waiting for their disks')}.`,
  cutOff: (nodes: Nodes) => `${does(sitesOrServers(nodes), 'is', 'are')} cut off.`,
};

export const serverStatusStrings = defineStrings('server-status', en);
