/**
 * The outlook of a protocol in which a leader needs a majority. "Cannot" follows from counting the servers with which a
 * node can exchange messages. "Can" is said only of a closed group on a timely network.
 */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, reaches, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { outlookStrings } from '#protocols/shared/kit/strings/en-outlook.ts';
import { fact, isClosed, isTimely } from './conditions.ts';

type Nodes = readonly NodeId[];

export type MajorityExpectation =
  /** A new write that is sent to these servers commits, or does not. Or one of them becomes the leader. */
  | { readonly kind: 'commits' | 'no-commit' | 'elects'; readonly nodes: Nodes }
  | { readonly kind: 'steps-down'; readonly node: NodeId; readonly epoch: number };

/** The functions are called only for running voters. */
export interface Electorate {
  readonly voters: Nodes;
  /** The epoch in which the server thinks it is the leader, or null. */
  leads(node: NodeId): number | null;
  /** The newest epoch that the server knows. */
  epochOf(node: NodeId): number;
  /** For example, 'term 2'. */
  epochText(epoch: number): string;
  /** False if the protocol's timeouts are too short for this network, so that nothing can be promised. */
  readonly isPatient: boolean;
}

type Forecasts = readonly Prediction<MajorityExpectation>[];

export function majorityOutlook(
  world: World,
  scenario: Scenario,
  electorate: Electorate,
  language: Language,
): Forecasts {
  const strings = outlookStrings[language];
  const { voters } = electorate;
  const running = runningAmong(world, voters);
  const need = Math.floor(voters.length / 2) + 1;
  const contacts = (node: NodeId): Nodes => contactsOf(world, node, running);
  const able = running.filter((node) => contacts(node).length >= need);
  if (able.length === 0) {
    const text =
      running.length >= need
        ? strings.noMajority(need, voters.length)
        : running.length === 0
          ? strings.noneRunning
          : strings.tooFewRunning(running, need, voters.length);
    return [{ text, expects: { kind: 'no-commit', nodes: voters } }];
  }
  const unable = running.filter((node) => !able.includes(node));
  const leaders = unable.filter((node) => electorate.leads(node) !== null);
  const outside = unable.filter((node) => !contacts(node).some((other) => [...able, ...leaders].includes(other)));
  const stranded = runningAmong(world, scenario.clients).filter((client) => {
    const servers = contactsOf(world, client, runningAmong(world, scenario.servers));
    return servers.length > 0 && servers.every((server) => unable.includes(server));
  });
  return [
    ...(voters.length === 1 ? [] : outlookOfMajority(world, scenario, electorate, able, language)),
    ...leaders.map((leader): Forecasts[number] => ({
      text: strings.leaderInMinority(
        leader,
        contacts(leader).filter((other) => other !== leader),
      ),
      expects: { kind: 'no-commit', nodes: [leader] },
    })),
    ...(outside.length === 0
      ? []
      : [{ text: strings.inMinority(outside), expects: { kind: 'no-commit', nodes: outside } } as const]),
    ...(stranded.length === 0 ? [] : [fact(strings.clientsInMinority(stranded))]),
  ];
}

/** `able` are the servers that can each exchange messages with a majority. */
function outlookOfMajority(
  world: World,
  scenario: Scenario,
  electorate: Electorate,
  able: Nodes,
  language: Language,
): Forecasts {
  const strings = outlookStrings[language];
  const { voters } = electorate;
  const running = runningAmong(world, voters);
  const group = able.map((node) => contactsOf(world, node, running)).find((nodes) => isClosed(world, nodes, running));
  const newest = Math.max(...(group ?? running).map((node) => electorate.epochOf(node)));
  const leader = (group ?? able).find((node) => (electorate.leads(node) ?? -1) >= newest);
  if (group === undefined || !electorate.isPatient || !isTimely(world, scenario)) {
    if (leader === undefined) return [fact(strings.electionsMayFail(able))];
    const deaf = running.filter((node) => node !== leader && !reaches(world, leader, node));
    return [fact(strings.leaderHasMajority(leader, deaf))];
  }
  const deposed = group.flatMap((node): Forecasts => {
    const epoch = electorate.leads(node);
    if (epoch === null || epoch >= newest) return [];
    const text = strings.willStepDown(node, electorate.epochText(epoch), electorate.epochText(newest));
    return [{ text, expects: { kind: 'steps-down', node, epoch } }];
  });
  return [
    ...deposed,
    leader === undefined
      ? { text: strings.canElect(group, voters.length), expects: { kind: 'elects', nodes: group } }
      : { text: strings.canCommit(group, voters.length), expects: { kind: 'commits', nodes: group } },
  ];
}
