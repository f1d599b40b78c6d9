import { LETTERS, otherSide } from '#app/compare/pair.ts';
import { resultText } from '#model/result.ts';
import type { ComparisonStrings } from './types.ts';

const format = new Intl.NumberFormat('en');
const number = (value: number) => format.format(value);
const millis = (value: number) => `${number(Math.round(value))} ms`;
const onOff = (on: boolean) => (on ? 'on' : 'off');
const OUTCOMES = { ok: 'ok', fail: 'failed', unknown: 'unknown' } as const;
/** Lines that a message quotes. */
const QUOTED = 3;

export const en: ComparisonStrings = {
  difference: (at, texts, first = texts[0] === null ? 1 : 0) => {
    const second = otherSide(first);
    return texts[second] === null
      ? `At ${millis(at)}, only in ${LETTERS[first]}: ${texts[first]}.`
      : `At ${millis(at)}, in ${LETTERS[first]}: ${texts[first]}; in ${LETTERS[second]}: ${texts[second]}.`;
  },
  earlier: (text, at) => `${text} earlier, at ${millis(at)}`,
  noDifference: (until, isFirst) =>
    isFirst
      ? `No difference up to ${millis(until)}.`
      : `No further difference in laws, answers, crashes, leaders or decisions up to ${millis(until)}.`,
  answer: (outcome, result) =>
    result === null || result === outcome ? OUTCOMES[outcome] : `${OUTCOMES[outcome]} ${resultText(result)}`.trim(),
  event: {
    sends: (node, message, to) => `${node} sent ${message} to ${to}`,
    sendsField: (node, message, to, { name, value }) => `${node} sent ${message} to ${to} with ${name} = ${value}`,
    forces: (node) => `${node} forced a write to disk`,
    sendsFirst: (node) => `${node} sent a message before it forced its write to disk`,
    sets: (node, timer, [min, max]) => `${node} set its timer “${timer}” to ${min === max ? '' : `${min}–`}${max} ms`,
    has: (node, { name, value }) => `${node} has ${name} = ${value}`,
    otherwise: {
      disk: 'the same, but other data was written to disk',
      message: 'the same, but the messages that were sent differ',
      state: 'the same, with another result',
    },
  },
  milestone: {
    violated: (property) => `“${property}” was violated`,
    down: (node) => `${node} went down`,
    seen: (property) => `“${property}” was seen`,
    answered: (client, command, answer) => `${client}’s “${command}” ended with “${answer}”`,
    unanswered: 'it has no answer yet',
    leads: (node) => `${node} became leader`,
    noLeader: 'no server has become leader yet',
    decides: (node, value) => `${node} decided “${value}”`,
    undecided: 'nothing is decided yet',
  },
  title: {
    whole: (protocol, parts) => [protocol, ...parts].join(' · '),
    rule: (title, on) => `${on ? 'with' : 'without'} “${title}”`,
    setting: (title, value, unit) =>
      `${title}: ${typeof value === 'boolean' ? onOff(value) : resultText(value) || 'empty'} ${unit}`.trim(),
    choice: (line, at) => `${line} at ${millis(at)}`,
    without: (choice) => `without ${choice}`,
  },
  table: {
    verdicts: 'Verdicts',
    costs: 'Costs',
    clients: (listed, total) => `What clients were told${listed < total ? ` (${listed} of ${number(total)})` : ''}`,
    measures: {
      laws: { title: 'Laws' },
      linearizable: { title: 'Linearizable' },
      lostWrites: { title: 'Lost writes', hint: 'acknowledged, stored nowhere' },
      messages: { title: 'Messages' },
      roundTrips: { title: 'Round trips', hint: 'mean per successful operation' },
      forcedWrites: { title: 'Forced writes' },
      responseTime: { title: 'Response time', hint: 'mean per successful operation' },
      withoutService: { title: 'Time without service', hint: 'longest wait with no success' },
      operations: { title: 'Operations' },
    },
    properties: (violated) => `${violated === 0 ? 'none' : violated} violated`,
    violated: 'violated',
    linearizable: (verdict) => (verdict === 'unknown' ? 'not judged' : verdict ? 'yes' : 'no'),
    number,
    millis,
    outcomes: (outcomes) =>
      (['ok', 'fail', 'unknown', null] as const)
        .flatMap((kind) => {
          const { length } = outcomes.filter((outcome) => outcome === kind);
          return length === 0 ? [] : [`${number(length)} ${kind === null ? 'waiting' : OUTCOMES[kind]}`];
        })
        .join(', ') || 'none',
    operation: (op, commands) => `${op} ${commands.join(' / ')}`,
    waiting: 'waiting',
    notSent: 'not sent',
  },
  fields: { status: 'status', role: 'role' },
  problems: {
    onlyIn: (choice, run) => `“${choice}” was done in ${run} only.`,
    notIn: (run, why) => (why === null ? `${run} has no such message, node or command.` : `In ${run}: ${why}`),
    notAll: 'Not all that you did could be repeated.',
    leftOut: (run, lines) => {
      const quoted = lines.slice(0, QUOTED).map((line) => `“${line}”`);
      const more = lines.length > QUOTED ? ` and ${lines.length - QUOTED} more` : '';
      return `Not possible in ${run}, and left out there: ${quoted.join(', ')}${more}.`;
    },
    noDisks: 'B starts with empty disks: starting disks belong to one protocol.',
    cannotStart: (why) => `B cannot start with these servers and settings: ${why}`,
    secondRun: {
      link: 'Run B of this link could not be opened as it is.',
      file: 'Run B of this file could not be opened as it is.',
    },
  },
};
