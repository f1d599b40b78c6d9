/**
 * The bully election: the running server with the highest number becomes the
 * leader. A server challenges all higher ones, and wins if none answers.
 *
 * This is the textbook algorithm. It assumes that messages arrive in time, so
 * a partition gives each side a leader until it heals. The leader repeats its
 * announcement as a heartbeat, and a server that restarts waits to hear it.
 */
import { protocol, type Server } from 'consensus-lab';

interface State { leader: string | null; electing: boolean }
interface Messages { Election: {}; Answer: {}; Coordinator: {} }
type Node = Server<State, Messages>;

const ANSWER_MS = 60;
const HEARTBEAT_MS = 100;

export default protocol<State, Messages>({
  name: 'Bully election',
  servers: 4,
  maxDown: 3,
  rules: {
    'take-over': 'A server that hears from a lower leader starts an election, instead of following it.',
    'step-down': 'A leader that hears from a higher leader follows it.',
  },
  initialState: () => ({ leader: null, electing: false }),
  display: ({ id, state: { leader, electing } }) => ({
    role: leader === id ? 'leader' : electing ? 'candidate' : 'follower',
    badges: leader === null || leader === id ? [] : [`follows ${leader}`],
  }),
  start: awaitLeader,

  messages: {
    Election(node, _, from) {
      node.send(from, { type: 'Answer' });
      node.explain('{node} {outranks|outrank} {from}, and {tells|tell} it to withdraw.', { from });
      if (!node.state.electing && node.state.leader !== node.id) challenge(node);
    },
    Answer(node) {
      if (!node.state.electing) return;
      awaitLeader(node);
      node.explain('{node} {has|have} an answer from a higher server, and {waits|wait} for the winner.', {
        title: 'Wait',
      });
    },
    Coordinator(node, _, from) {
      const { state } = node;
      if (from < node.id && node.enabled('take-over')) {
        if (state.electing || state.leader === node.id) return;
        node.explain('{node} will not follow {from}, which has a lower number.', { from, title: 'Election' });
        return challenge(node);
      }
      if (state.leader === node.id && !node.enabled('step-down')) return;
      if (state.leader !== from)
        node.explain('{node} {accepts|accept} {from} as the leader.', { from, title: 'New leader' });
      Object.assign(state, { leader: from, electing: false });
      awaitLeader(node);
    },
  },

  timers: {
    election(node) {
      node.explain('{node} {times|time} out waiting for a leader.');
      challenge(node);
    },
    answer(node) {
      Object.assign(node.state, { leader: node.id, electing: false });
      announce(node);
      node.explain('No higher server has answered, so {node} declares itself the leader.');
    },
    heartbeat: announce,
  },

  eventually: {
    'The highest server leads'(servers) {
      const highest = Object.keys(servers).at(-1);
      const other = Object.keys(servers).find((id) => servers[id]!.leader !== highest);
      return other === undefined || `${other} does not regard ${highest} as the leader.`;
    },
  },

  scenarios: {
    'The highest server wins': {
      about: 'n1 starts an election, and n3 wins it because n4 is down. When n4 returns, it takes over.',
      plan: `
        10ms crash n4
        50ms fire n1 election
        400ms restart n4`,
    },
    'Two leaders remain': {
      about: 'Each side of a partition elects a leader, and the lower one does not step down afterwards.',
      plan: `
        10ms partition n1,n2,n3 | n4
        700ms heal`,
      off: ['step-down'],
      violates: 'The highest server leads',
    },
  },
});

function awaitLeader(node: Node): void {
  node.cancelTimer('answer');
  node.cancelTimer('heartbeat');
  node.setTimer('election', 250, 400);
}

function challenge(node: Node): void {
  const higher = node.others.filter((id) => id > node.id);
  Object.assign(node.state, { leader: null, electing: true });
  node.send(higher, { type: 'Election' });
  node.cancelTimer('election');
  node.setTimer('answer', ANSWER_MS);
  if (higher.length > 0) node.explain('{It challenges|They challenge} every server with a higher number.');
}

function announce(node: Node): void {
  node.send(node.others, { type: 'Coordinator' });
  node.setTimer('heartbeat', HEARTBEAT_MS);
}
