/** What the two *Watch it fail* buttons open. */
import { expect, test } from 'vitest';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { BY_TIME } from '#app/screen/drawers.ts';
import { momentOf } from '#app/state.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { visitViolation, watchViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { PROMISES } from '#checks/properties.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { rowsOf } from './rows.ts';

test.each([
  ['write-quorum', 'write-quorum-off', ring],
  ['acceptor-durable', 'amnesia', paxos],
  ['record-promise', null, paxos],
])(
  'the Rules page opens %s as the scenario %s, with the drawers closed',
  { tags: 'slow' },
  async (rule, id, plugin) => {
    const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
    lab.screen.drawers.setState({ ...BY_TIME, tab: 'network' });
    const { violation } = rowsOf(plugin, 'en', VIOLATIONS).find((row) => row.id === rule)!;
    await watchViolation(lab, plugins, plugin, violation!);
    const { scenarioId, branch } = lab.store.getState();
    expect([scenarioId, branch.scenario.off]).toEqual([id, [rule]]);
    expect(branch.scenario.servers.length).toBeGreaterThanOrEqual(3);
    expect(lab.screen.drawers.getState()).toMatchObject({ timeline: false, tab: null });
  },
);

const SAMPLED = sample('watched rules', VIOLATIONS, {
  oneIn: 12,
  name: ({ protocol, rule }) => `${protocol} ${rule}`,
  groups: ({ protocol }) => [protocol],
});

sweep(SAMPLED)(
  'the run for $protocol without $rule violates the row’s property, offers the rule, and can be undone',
  async (violation) => {
    const plugin = await plugins.find(({ name }) => name === violation.protocol)!.load();
    const row = rowsOf(plugin, 'en', VIOLATIONS).find(({ id }) => id === violation.rule)!;
    const { scenario } = plugin.scenarios[0]!;
    const lab = await idleLab(plugin, scenario, 20);
    await lab.choose({ type: 'crash', node: scenario.servers[0]! });
    const controller = controllerOf(lab);
    controller.setConcluded(true);
    const own = momentOf(lab.store.getState());

    await visitViolation(lab, plugins, violation);
    const { scenarioId, branch } = lab.store.getState();
    const preset = plugin.scenarios.find(({ id }) => id === scenarioId);
    expect([branch.scenario.off, preset !== undefined]).toEqual([[violation.rule], row.scenario !== null]);
    expect(controller.guide!.guide.tasks.map(({ solution }) => solution)).toContain(`rule ${violation.rule} on`);

    lab.undo();
    await settled(lab);
    expect(momentOf(lab.store.getState())).toBe(own);
    expect([controller.isConcluded, controller.guide]).toEqual([true, null]);

    lab.redo();
    await goTo(lab, preset?.until ?? branch.moments.at(-1)!.world.now);
    const { checkStates, promises } = lab.store.getState().branch;
    const violated = checkStates.at(-1)!.violated.map(({ property }) => property);
    if (promises.at(-1) !== null) violated.push(PROMISES.linearizable);
    expect(violated.map((property) => propertyTitle(plugin, 'en', property))).toContain(row.violated);
  },
);
