/** The words that the labels of Paxos take for granted. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'ballot, ballots, vBal, highest ballot seen':
    'A numbered attempt to get a value chosen. 2:n1 is the second round of server n1. So no two proposers use the same ballot, and of any two ballots one is higher.',
  'proposer, proposers': 'A server that proposes a value. First it asks acceptors for promises, then for votes.',
  'acceptor, acceptors': 'A server that promises and votes. A value is chosen by the votes of a quorum of acceptors.',
  'learner, learners': 'A server that learns which value is chosen.',
  'promise, promises, promised':
    'An acceptor that promises a ballot no longer votes in lower ones. With the promise it reports its latest vote.',
  'vote, votes, voted, accepted, vVal, votes received':
    'An acceptor votes for (accepts) the value proposed in a ballot, unless it has promised a higher one.',
  chosen: 'A value is chosen when a quorum has voted for it in one ballot. No other value can be chosen after that.',
  ...common.quorum,
  'phase, phase 1, phase 2':
    'In phase 1 (prepare) a proposer collects promises and learns of earlier votes. In phase 2 (accept) it asks for votes for one value.',
  '[round]': 'The first part of a ballot’s number: it grows with each ballot that the server begins.',
  'leader, distinguished proposer':
    'The one proposer to which the others leave all proposals, so that ballots do not interrupt each other.',
  'heartbeat, heartbeats': common.leaders['heartbeat, heartbeats']!,
  'back-off, backs off': 'A random wait after a failed ballot, which gives another proposer time to finish.',
  '[learned]': 'The chosen value, as far as the server has learned it.',
});

export const paxosGlossary = defineStrings('paxosGlossary', en);
