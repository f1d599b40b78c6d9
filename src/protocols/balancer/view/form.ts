/** The form of the load test page: the subject's settings in groups, and the faults that can be added by clicking. */
import { POOL_SETTINGS } from '#balancing/settings.ts';
import { inEachLanguage } from '#model/language.ts';
import type { FaultStep, LoadForm } from '#model/load/load-form.ts';
import { CLUSTER_SETTINGS, layersOf, mainConfig } from '#protocols/balancer/node/settings.ts';
import { loadFormStrings } from '#protocols/shared/load/strings/en-form.ts';
import { loadGroups, settingGroup, workFaults, workGroup } from '#protocols/shared/load/view/form.ts';
import { PROXY_SETTINGS } from '#protocols/shared/proxy/node/settings.ts';

const SETTINGS = [...POOL_SETTINGS, ...PROXY_SETTINGS, ...CLUSTER_SETTINGS.filter(({ key }) => key !== 'servers')];
const isAboutFailures = ({ key }: { readonly key: string }): boolean =>
  /timeout|tries|retry|redispatch|fail|check|rise|fall|slowStart|hedge/i.test(key);

const toBalancers =
  (verb: string): FaultStep['lines'] =>
  (node, scenario) =>
    layersOf(scenario).balancers.map((balancer) => `request ${balancer} ${verb} ${node}`);

const targets: LoadForm['targets'] = (scenario) => {
  const { nodes, pool } = mainConfig(scenario);
  return pool.servers.map(({ name }, index) => ({ node: nodes[index]!, name: name === nodes[index] ? null : name }));
};

export const balancerForm = inEachLanguage((language): LoadForm => {
  const strings = loadFormStrings[language];
  const { load, clients, requests } = loadGroups(language);
  const routing = SETTINGS.filter((setting) => !isAboutFailures(setting));
  return {
    main: ({ loop }) => [
      loop === 'closed' ? 'users' : 'rate',
      'servers',
      'serviceTime',
      'product',
      'algorithm',
      'check',
    ],
    groups: [
      load,
      settingGroup(strings.groups.balancer, routing, ['product', 'algorithm']),
      workGroup(language, ['servers']),
      settingGroup(strings.groups.failures, SETTINGS.filter(isAboutFailures), ['check', 'tries']),
      clients,
      requests,
    ],
    faults: [
      ...workFaults(language),
      {
        start: { label: strings.fail, lines: (node) => [`request ${node} fail 100%`] },
        end: { label: strings.recover, lines: (node) => [`request ${node} fail off`] },
      },
      {
        start: { label: strings.drain, lines: toBalancers('drain') },
        end: { label: strings.enable, lines: toBalancers('enable') },
      },
    ],
    targets,
    acceptsConfigFile: true,
  };
});
