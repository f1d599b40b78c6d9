/** The English conclusion of a run of two-phase commit. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { commandLabel, does, nodeList, writesDo } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const subject = (isOnly: boolean): string => (isOnly ? 'The transaction' : 'The last transaction');

const en = {
  transaction: (command: string) => `the transaction (${commandLabel(command)})`,
  none: 'No transaction has begun.',
  headlines: {
    commit: (isOnly: boolean, applied: Nodes) =>
      `${subject(isOnly)} is committed${applied.length === 0 ? '' : `, and ${does(applied, 'has', 'have')} applied it`}.`,
    abort: (isOnly: boolean, refusers: Nodes) =>
      `${subject(isOnly)} is aborted${refusers.length === 0 ? '' : `, and ${nodeList(refusers)} voted no`}.`,
    open: (isOnly: boolean) => `${subject(isOnly)} is undecided.`,
    mixed: (isOnly: boolean) => `${subject(isOnly)} has been both committed and aborted.`,
  },
  blocked: (nodes: Nodes) => `${does(nodes, 'is', 'are')} blocked, unable to learn the outcome.`,
  inDoubt: (nodes: Nodes) => `${does(nodes, 'is', 'are')} still in doubt.`,
  aborted: (writes: Writes) => `${writesDo(writes)} aborted`,
  open: (writes: Writes) => `${writesDo(writes)} still open`,
  mixed: (writes: Writes) => `${writesDo(writes, 'has', 'have')} no single outcome`,
  why: (yes: Nodes, participants: Nodes) =>
    `The transaction involves ${nodeList(participants)}, and ${yes.length === 0 ? 'no participant' : nodeList(yes)} voted yes.`,
  questions: { voteNo: 'What do the others do?', crash: 'Can the others decide?', transact: 'Can it commit?' },
};

export const twoPhaseConclusionStrings = defineStrings('two-phase-conclusion', en);
