/**
 * A printed counterexample is the run that its link opens.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { setupFor } from '#checks/explore/plugin/find.ts';
import { NO_BOUNDS } from '#checks/explore/search.ts';
import type { LivenessDocument } from '#cli/documents.ts';
import { explorerInPlace } from '#hosts/explore/in-place.ts';
import { Exploration } from '#hosts/explore/pool.ts';
import { openSubject } from '#hosts/explore/subject.ts';
import { replay } from '#kernel/replay.ts';
import { print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { sample } from '#testing/vitest/sample.ts';
import { exploreDocument, exploreSummary } from './explore-document.ts';

async function stepsInLink(link: string): Promise<readonly string[]> {
  const { plugin, shared } = await decodeLink(plugins, link);
  const moments = replay(plugin!.protocol, shared!.trace).slice(-shared!.trace.script.length);
  return moments.map(({ choice, packet, losses, world }) => {
    if (!('packet' in choice!)) return print(choice!);
    const { message } = packet ?? world.packets.find(({ id }) => id === choice.packet) ?? losses[0]!.packet;
    return `${print(choice)} ${JSON.stringify(message)}`;
  });
}

const stepsInText = (text: string): readonly string[] => text.match(/(?<=^ +\d+ {2}).+/gm)!;

const OTHERS = [
  ['paxos', 'separate-ballot-variables'],
  ['multi-paxos', 'majority-quorum'],
  ['zab', 'persist-accepted-epoch'],
  ['two-phase', 'presume-rightly'],
  ['three-phase', 'unanimous'],
  ['primary-backup', 'apply-before-promotion'],
  ['multi-primary', 'tombstones'],
  ['ring', 'write-quorum'],
  ['recovery', 'archive-before-recycle'],
  ['sharded', 'install-before-serve'],
  ['balancer', 'first-response-wins'],
  ['etcd-lock', 'oldest-owns'],
  ['zookeeper-lock', 'stop-when-lost'],
  ['chubby', 'stop-when-lost'],
  ['consul-lock', 'invalidate-releases'],
  ['redis-lock', 'random-value'],
  ['redlock', 'owner-check'],
  ['row-lock', 'token-rises'],
  ['store', 'discard-late-responses'],
  ['file-store', 'store-before-commit'],
] as const;

test.each([
  ['raft', 'up-to-date'] as const,
  ...sample('printed counterexamples', OTHERS, { oneIn: 4, name: ([name]) => name }),
])('explore %s --off %s prints the steps of its link', async (name, rule) => {
  const plugin = await plugins.find((one) => one.name === name)!.load();
  const subject = { type: 'plugin', setup: setupFor(plugin, [rule]), symmetric: true } as const;
  const result = await new Exploration(
    { subject, order: 'breadth', bounds: NO_BOUNDS, all: false, seed: 1, workers: 1 },
    () => {},
    () => explorerInPlace((wanted) => openSubject(wanted, async () => plugin)),
  ).result;
  const document = await exploreDocument(name, plugin, subject, result, undefined);
  const linked = await stepsInLink(document.violation!);
  expect(document.steps).toEqual(linked);
  expect(stepsInText(exploreSummary(document, plugin))).toEqual(linked);
});

test('explore --liveness prints its link up to the end of the first loop', async () => {
  const line =
    'explore paxos --servers 2 --liveness --requests "propose x; propose y" --goal Chosen --off back-off --states 700 --json';
  const { stem, loop, link } = (JSON.parse((await commandLine(line, { plugins })).out) as LivenessDocument).liveness;
  expect([...stem, ...loop]).toEqual((await stepsInLink(link!)).slice(0, -loop.length));
});
