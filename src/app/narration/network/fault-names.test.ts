import { expect, test } from 'vitest';
import { choicesToEnd, networkFaultsIn } from '#app/run/network-faults.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import type { Choice } from '#model/choice.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import plugin from '#protocols/two-phase/index.ts';
import { labelFault, nameFault } from './fault-names.ts';

const scenario = {
  ...openingScenario(plugin).scenario,
  servers: ['n1', 'n2', 'n3', 'n4'],
  network: { ...DEFAULT_NETWORK, reorder: false },
};
const setup = { plugin, scenario };

const applyAll = (start: World, choices: readonly Choice[]): World =>
  choices.reduce((world, choice) => apply(plugin.protocol, scenario, world, choice, 0).world, start);

test.each([
  ['loss 30%', ['30% of messages are lost']],
  ['duplication 0.01%', ['0.01% of messages are duplicated']],
  ['latency 100-200ms', ['messages take 100–200 ms']],
  ['reorder on', ['messages can overtake each other']],
  ['clock n2 rate 4', ['n2’s clock runs at 4× speed']],
  ['slow n2-n1,n2-n3,n2-n4 90ms', ['n2’s links are slow']],
  ['slow n2-n1,n2-n3,n2-n4,n4-n1,n4-n3 90ms', ['n2’s links are slow', 'n4’s links are slow']],
  ['slow n2-n1,n2-n3,n2-n4,n4-n1,n4-n3,n1-n3 90ms', ['messages between servers are slow']],
  ['slow n2-n1,n2-n3 90ms', ['n2’s messages to and from n1 and n3 are slow']],
  ['slow n1>n2 90ms; slow n2>n1 1ms', ['messages from n1 to n2 are slow', 'messages from n2 to n1 take 1 ms']],
  ['lossy c1-n1 50%', ['50% of messages between c1 and n1 are lost']],
  ['hold n2>n1,n3>n1', ['messages from n2 and n3 to n1 are held']],
  ['cut n1-n2; lossy n1-n3 0%; slow n1-n4 8-20ms; clock n1 rate 1', []],
])('the faults of “%s” are named, and their choices end them', (lines, names) => {
  const choices = lines.split('; ').map((line) => parse(line));
  const world = applyAll(initialWorld(plugin.protocol, scenario), choices);
  const faults = networkFaultsIn(setup, world);
  expect(faults.map((fault) => nameFault(fault, 'en'))).toEqual(names);
  const labels = names.map((name) => name.replace(/^messages/, 'Messages'));
  expect(faults.map((fault) => labelFault(fault, 'en'))).toEqual(labels);
  const endings = faults.flatMap((fault) => choicesToEnd(setup, fault));
  expect(networkFaultsIn(setup, applyAll(world, endings))).toEqual([]);
});
