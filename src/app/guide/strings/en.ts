import type { Change, PlainStrings } from './types.ts';

const shown = (value: string): string => (value === '' ? 'empty' : value);

function change(one: Change): string {
  switch (one.kind) {
    case 'forces':
      return `${one.node} first forces this to its disk`;
    case 'sends':
      return `${one.node} also sends ${one.message} to ${one.to}`;
    case 'sets':
      return `${one.node} sets its ${one.timer} anew`;
    case 'leaves':
      return `${one.node} lets its ${one.timer} run on`;
    case 'says':
      return `“${one.field}” in the ${one.message} to ${one.to} is ${shown(one.value)}, not ${shown(one.was)}`;
    case 'keeps':
      return `“${one.field}” of ${one.node} is ${shown(one.value)}${one.on === 'disk' ? ' on its disk' : ''}, not ${shown(one.was)}`;
  }
}

export const en: PlainStrings = {
  sentence: (title) => (/[.?!]$/.test(title) ? title : `${title}.`),
  answered: ({ client, command, outcome, result }) =>
    outcome === 'ok'
      ? `${client} asked “${command}”, and is told: ${result ?? 'done'}.`
      : `${client} asked “${command}”, and gets no result (${outcome}).`,
  idle: (node) => `${node} does nothing here.`,
  ruleOff: (rule) => `The rule “${rule}” is off.`,
  wouldSay: (title) => `With the rule on: ${title}.`,
  wouldNot: 'With the rule on, this does not happen.',
  without: (title) => `Without the rule: ${title}.`,
  wouldChange: (one) => `With the rule on, ${change(one)}.`,
  otherwise: 'With the rule on, this is done in another way.',
  broken: (property) => `This breaks the law “${property}”.`,
  tryRule: 'Switch the rule on and watch again.',
  ruleOn: 'Switch the rule on',
  now: 'The same run from its beginning, with the rule on.',
  holds: (property) => `This time the law “${property}” holds.`,
  heldWithRule: (property) => `Then the law “${property}” holds.`,
  allRules: 'All rules, and what breaks without them',
};
