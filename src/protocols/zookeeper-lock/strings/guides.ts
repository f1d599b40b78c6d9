/** A ZooKeeper lock: scenarios with a written guide. Those that all services have are in `locks/strings/guides.ts`. */
import type { Guides, Task } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const open = (text: string, scenario: string) => ({ text, opens: `zookeeper-lock/${scenario}` });

function withoutRule(rule: string, ask: string, ...stops: Task['stops']): Task {
  const does = `rule ${rule} off`;
  return { ask, actions: [{ on: null, text: 'Switch the rule off', does }], solution: does, stops };
}

const en: Guides = {
  'waiting-in-line': {
    question: {
      before: 3,
      ask: 'c1 is about to unlock. Who is notified?',
      options: [
        { say: 'All four', comes: 'broken OneWake' },
        { say: 'Only c2', comes: 'note has-lock c2' },
        { say: 'Nobody: they ask again and again', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note has-lock c1', say: 'c1 has created node #0. No number is lower, so it has the lock.', within: 5 },
      { when: 'note keeps-watch client=c2', say: 'c2 has node #1. Its server watches #0 for it.', within: 4 },
      {
        when: 'note keeps-watch client=c5',
        say: 'Four clients wait. Each watches only the node before its own.',
        within: 5,
      },
      { when: 'note fires-watch client=c2', say: 'c1 has deleted its node. One watch fires: that of c2.', within: 4 },
      { when: 'note has-lock c2', say: 'c2 lists the nodes again, and is first. The others have heard nothing.' },
      { when: 'note has-lock c3', say: 'c2 has unlocked, and c3 is next. The lock goes on in order.', within: 4 },
    ],
    tasks: [
      {
        ask: 'c5 watches the node of c4. Crash c4.',
        actions: [{ on: 'c4', text: 'Crash', does: 'crash c4' }],
        solution: 'crash c4',
        stops: [
          {
            when: 'note woken c5',
            say: 'The session of c4 has expired, and its node with it. c5 is woken.',
            within: 5,
          },
          { when: 'note waits-in-line c5', say: 'That does not give it the lock: c3 still has a lower number.' },
        ],
      },
      withoutRule('watch-predecessor', 'Let all clients watch the whole directory, and watch again.', {
        when: 'broken OneWake',
        say: 'Now one release wakes several clients, and only one can have the lock.',
        within: 8,
      }),
    ],
    end: {
      saw: ['The numbers of the nodes are the queue.', 'A release wakes one writer, however many wait.'],
      next: [open('The herd effect', 'herd'), open('Readers together, writers in line', 'readers-together')],
    },
  },
  'readers-together': {
    question: {
      before: 2,
      ask: 'Two readers hold the lock, and a writer waits. Now c4 asks to read. Does it get in?',
      options: [
        { say: 'Yes, readers share the lock', comes: 'note has-lock c4' },
        { say: 'No, it waits behind the writer', comes: 'note waits-in-line c4' },
      ],
    },
    stops: [
      { when: 'note has-lock c2', say: 'c1 and c2 share the lock: a reader waits only for write nodes.', within: 5 },
      { when: 'note waits-in-line c3', say: 'c3 wants to write. It waits for every node before its own.', within: 3 },
      {
        when: 'note waits-in-line c4',
        say: 'c4 waits behind c3. So later readers cannot keep a writer out.',
        within: 3,
      },
      {
        when: 'note waits-in-line c3',
        say: 'c2 has unlocked, but c1 still reads. c3 watches that node now.',
        within: 4,
      },
      { when: 'note has-lock c3', say: 'Both readers are gone, and c3 has the lock alone.', within: 4 },
      {
        when: 'note has-lock c5',
        say: 'c3 has unlocked. Both readers watched its node, and they enter together.',
        within: 4,
      },
    ],
    tasks: [
      withoutRule('watch-predecessor', 'Let all waiting clients watch the directory, and watch again.', {
        when: 'note woken c4',
        say: 'c4 is woken by a change that does not let it in.',
        within: 8,
      }),
    ],
    end: {
      saw: ['Readers share the lock, a writer has it alone, and nobody overtakes a conflicting request.'],
      next: [open('The holder is cut off', 'holder-cut-off')],
    },
  },
  'holder-cut-off': {
    question: {
      before: 2,
      ask: 'c1 reaches no lock server, but it runs. What happens first?',
      options: [
        { say: 'c1 stops relying on the lock', comes: 'note doubts-lock c1' },
        { say: 'c2 gets the lock', comes: 'note has-lock c2' },
      ],
    },
    stops: [
      { when: 'note works c1', say: 'c1 has the lock, and a long piece of work.', within: 5 },
      { when: 'cut c1>n1', say: 'c1 is cut off from all lock servers. Nobody is told.' },
      {
        when: 'note doubts-lock c1',
        say: 'c1 has heard nothing for two thirds of its timeout, and stops relying on the lock.',
        within: 4,
      },
      {
        when: 'note ends-session client=c1',
        say: 'The leader has waited for the whole timeout. Only now does it end the session.',
        within: 4,
      },
      { when: 'note has-lock c2', say: 'c2 gets the lock. c1 has not written.', within: 3 },
    ],
    tasks: [
      withoutRule('stop-when-disconnected', 'Let c1 ignore that it is disconnected, and watch again.', {
        when: 'broken BeliefInside',
        say: 'The session of c1 has ended, and c1 still relies on the lock.',
        within: 8,
      }),
    ],
    end: {
      saw: ['A holder that is cut off stops in time by its own timer.', 'A holder that is paused cannot do that.'],
      next: [
        open('The holder is paused', 'paused-holder'),
        open('The lock outlives its leader', 'lock-outlives-leader'),
      ],
    },
  },
  'lock-outlives-leader': {
    question: {
      before: 2,
      ask: 'The leader timed the session of c1. Who has the lock after the election?',
      options: [
        { say: 'Still c1', comes: 'note sure-of-lock c1' },
        { say: 'c2', comes: 'note has-lock c2' },
        { say: 'Nobody', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note keeps-watch client=c2', say: 'c1 has the lock, and c2 waits.', within: 5 },
      { when: 'down n3', say: 'The leader crashes.', within: 2 },
      {
        when: 'note doubts-lock c1',
        say: 'Servers without a leader disconnect their clients. c1 cannot be sure of its lock.',
      },
      {
        when: 'note takes-over-sessions',
        say: '{node} leads now. It finds both sessions in its log, and gives each a whole timeout.',
        within: 4,
      },
      {
        when: 'note sure-of-lock c1',
        say: 'c1 is back in the same session, with the same node. It never lost the lock.',
        within: 3,
      },
    ],
    tasks: [
      withoutRule('full-term-for-new-leader', 'Let a new leader end the sessions that it has not heard of.', {
        when: 'broken EndsRightly',
        say: 'c1 loses its lock, although it had kept its session alive.',
        within: 8,
      }),
    ],
    end: {
      saw: ['Sessions and nodes are in the log, so they outlast a leader.', 'Deadlines are not, so they begin anew.'],
      next: [open('The answer to a create is lost', 'lost-create-reply')],
    },
  },
  'lost-create-reply': {
    question: {
      before: 3,
      ask: 'c1 has two nodes, and knows only the second. Who gets the lock?',
      options: [
        { say: 'c1', comes: 'note has-lock c1' },
        { say: 'c2, when the first node expires', comes: 'note has-lock c2' },
        { say: 'Nobody', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note node-created client=c1',
        say: 'The node of c1 is committed. It is #0, the first in line.',
        within: 5,
      },
      { when: 'down n1', say: 'The server of c1 crashes before it can answer.' },
      {
        when: 'note node-created client=c1',
        say: 'c1 has moved to another server and asked again. That makes node #1.',
        within: 4,
      },
      { when: 'note waits-in-line c1', say: 'c1 waits for #0, which is its own.' },
      {
        when: 'broken HandedOn',
        say: 'c1 keeps its session alive, so #0 does not expire. Both clients still wait.',
        within: 6,
      },
    ],
    tasks: [
      withRule(
        'guid',
        { when: 'note finds-node c1', say: 'c1 looks for the name of its request first, and finds #0.', within: 7 },
        { when: 'note has-lock c1', say: 'It has one node, and the lock.' },
      ),
    ],
    end: {
      saw: [
        'A lost answer does not say whether the request was carried out.',
        'A name in the node lets its client find out.',
      ],
      next: [open('A node of an old session', 'dying-node')],
    },
  },
  'dying-node': {
    question: {
      before: 4,
      ask: 'Nobody keeps the old session alive. What will c1 notice when it expires?',
      options: [
        { say: 'That it has lost the lock', comes: 'note lost-lock c1' },
        { say: 'That it is disconnected', comes: 'note doubts-lock c1' },
        { say: 'Nothing', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note node-created client=c1',
        say: 'The node of c1 is committed. Its answer has not gone out yet.',
        within: 5,
      },
      { when: 'down n3', say: 'Two of three servers crash. Without a leader no session expires.' },
      {
        when: 'note gives-up-session c1',
        say: 'c1 has reached nobody for too long, and gives up its session.',
        within: 4,
      },
      {
        when: 'note has-lock c1',
        say: 'A new leader keeps the old session. In a new one, c1 finds its old node, and takes the lock.',
        within: 4,
      },
      { when: 'note session-closed client=c1', say: 'The old session expires, and the node goes with it.', within: 5 },
      { when: 'note has-lock c2', say: 'c2 gets the lock. c1 is running and connected, and believes in it too.' },
    ],
    tasks: [
      withRule(
        'own-session-only',
        {
          when: 'note ignores-old-node c1',
          say: 'c1 sees that the node belongs to its old session, and creates a new one.',
          within: 8,
        },
        { when: 'note has-lock c1', say: 'The old node has expired. Now c1 has the lock, and c2 waits.', within: 5 },
      ),
    ],
    end: {
      saw: [
        'A node lives as long as the session that created it, whatever its name.',
        'The client library Curator had this bug: CURATOR-498.',
      ],
      next: [{ text: 'All lock services under the same faults', opens: '#locks' }],
    },
  },
  election: {
    question: {
      before: 3,
      ask: 'c2 is first in line now, and still paused. c3 asks who leads. What is it told?',
      options: [
        { say: 'c1', comes: 'reply c3.2 ok c1' },
        { say: 'c2', comes: 'reply c3.2 ok c2' },
        { say: 'Nobody leads', comes: 'reply c3.2 ok nobody' },
      ],
    },
    stops: [
      {
        when: 'note leader-node-created client=c1',
        say: 'c1 is the first candidate, and says so in a second node.',
        within: 5,
      },
      { when: 'reply c3.1 ok c1', say: 'c3 reads that node: c1 leads. c2 waits in line.', within: 4 },
      { when: 'note node-deleted client=c1', say: 'c2 is paused. c1 resigns, and deletes both its nodes.', within: 4 },
      {
        when: 'note learns-leader c3',
        say: 'There is no leader node: c2 does not know that it is elected.',
        within: 3,
      },
      { when: 'note leader-node-created client=c2', say: 'c2 has woken up, and acknowledges its election.', within: 4 },
      { when: 'reply c3.3 ok c2', say: 'Now c3 is told that c2 leads.', within: 3 },
    ],
    tasks: [
      withoutRule('acknowledge-election', 'Let c3 take the first candidate for the leader, and watch again.', {
        when: 'broken LeaderKnows',
        say: 'c3 takes c2 for the leader, and c2 does not know.',
        within: 8,
      }),
    ],
    end: {
      saw: ['An election is the queue of a lock.', 'Being first does not mean knowing it. A second node shows that.'],
      next: [open('A lock is revoked', 'lock-revoked')],
    },
  },
  'lock-revoked': {
    question: {
      before: 2,
      ask: 'c1 is asked to unlock while it is still at work. What happens first?',
      options: [
        { say: 'c1 writes its update', comes: 'note resource-written' },
        { say: 'c2 gets the lock', comes: 'note has-lock c2' },
      ],
    },
    stops: [
      { when: 'note works c1', say: 'c1 holds the lock, watches its own node, and works. c2 waits.', within: 6 },
      {
        when: 'note node-changed',
        say: 'c3 wants the lock to be free. It writes “unlock” into the node of c1.',
        within: 4,
      },
      { when: 'note consents c1', say: 'The watch of c1 has fired, and c1 has read the request.', within: 3 },
      { when: 'note gives-back-lock c1', say: 'c1 has finished its update. Only now does it unlock.', within: 4 },
      { when: 'note has-lock c2', say: 'c2 is next in line, and gets the lock.', within: 3 },
    ],
    tasks: [],
    end: {
      saw: ['A revocation is a request. The holder decides when the lock ends.'],
      next: [open('A revocation needs consent', 'revocation-needs-consent')],
    },
  },
};

export const zookeeperGuides: { readonly [language in Language]: Guides } = { en };
