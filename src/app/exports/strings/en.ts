import type { ExportStrings } from './types.ts';

export const en: ExportStrings = {
  planned: (choice) => `plan: ${choice}`,
  refused: (why) => `not carried out: ${why}`,
  lost: (message, why) => `${message} (${why})`,
  broken: (property, violation) => `${property} is broken: ${violation}`,
  leads: (epoch) => `leads ${epoch}`,
  epoch: (name, value) => `${name} ${value}`,
  mermaid: {
    noHeartbeats: 'Heartbeats are left out: with them the run is too long for Mermaid.',
    cut: (events) => `Mermaid draws no more. ${events} events follow.`,
    otherExecutions: (count) => `The file has ${count} more ${count === 1 ? 'execution' : 'executions'}.`,
  },
  firstStates: (states, all) =>
    `The file has the first ${states} of ${all} states: a longer one is of no use to any tool.`,
  history: {
    noPromise: 'This protocol promises less than linearizability: a checker reports violations that it allows.',
    disks: 'The run starts from disks, and a history starts from nothing: reads of what was there look wrong.',
  },
  text: {
    note: (title, text, source) => `why ${title}: ${text}${source === '' ? '' : ` [${source}]`}`,
    sent: (message) => `send ${message}`,
    lost: (message) => `lost ${message}`,
    persist: 'persist',
    write: 'write',
    timer: (timer, min, max) => `timer ${timer} ${min === max ? '' : `${min}-`}${max}ms`,
    timerOff: (timer) => `timer ${timer} off`,
    exit: 'stops',
    invoke: (op, command) => `invoke ${op} ${command}`,
    reply: (op, outcome, result) => `return ${op} ${outcome}${result === null ? '' : ` ${result}`}`,
    failed: (node, error) => `${node} failed: ${error}`,
    broken: (property, violation) => `BROKEN ${property}: ${violation}`,
    leads: (epoch) => `fact leads ${epoch}`,
    decides: (slot, value, epoch) => `fact decides ${slot} ${value} (${epoch})`,
    claims: (claim, terms) => `fact ${claim} ${terms}`,
    loop: (seq) => `from here it goes on for ever as from #${seq}`,
    after: (seq, node, title) => `after #${seq} ${node} ${title}`,
  },
};
