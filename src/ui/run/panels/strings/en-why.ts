/** The why card in English. */
import { list } from '#app/choices/strings/en.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { WhyStrings } from './why-types.ts';

export const why: WhyStrings = {
  card: 'Why',
  resize: 'Resize the explanation',
  contradicts: 'A common claim says otherwise:',
  beginning: { title: 'The beginning', text: 'No node has started yet. Press play, or step on.' },
  manual: 'by hand',
  planned: 'planned by the scenario',
  refusedPlan: (reason) => ({
    title: 'A line of the plan could not be carried out',
    text: `${explainRefusal(reason, 'en')}. The run goes on without it.`,
  }),
  torn: (node, effects) =>
    `${node} died in the middle of this step, after ${effects === 1 ? 'its first effect' : `${effects} of its effects`}: what came later never happened.`,
  threw: (node) => `The code of ${node} threw an error, so ${node} crashed:`,
  losses: {
    loss: 'lost on the way',
    cut: 'the link is cut',
    down: 'the receiver is down',
    drop: 'dropped by hand',
    reset: 'its connection is lost',
    limit: 'too many messages are in flight',
  },
  lost: (what, reason) => `${what} will never arrive: ${reason}.`,
  sent: (type, to) => `Sent ${type} to ${list(to)}.`,
  changed: (node, field, was, is) => (was === '' ? `${node}, ${field}: ${is}.` : `${node}, ${field}: ${was} → ${is}.`),
  taken: (kind, from, to, noted) => {
    if (kind === 'heartbeat' || kind === 'heartbeatReply')
      return `${to} has heard from ${from}. The message says nothing else that is new to it.`;
    return noted
      ? `${to} notes what ${from} says. Nothing else follows from it now.`
      : `It says nothing that is new to ${to}, so ${to} changes nothing and sends nothing.`;
  },
  idle: (node) => `${node} had nothing to do.`,
  startsAgain: (node, timer) => `${node} starts its timer again: ${timer}.`,
  ruleOn: 'rule on · toggle to see what breaks',
  ruleOff: 'rule off · switch it on again',
  ruleTitle: (rule) => `Run the same scenario again with “${rule}” switched over`,
  cause: 'To cause',
  effect: 'To effect',
  noCause: 'There is none',
  violated: (property) => `Violated: ${property}`,
  stuck: {
    title: 'Nothing can happen any more',
    text: 'No message is in flight and no timer runs. Restart a node, heal the network, or travel back.',
  },
};
