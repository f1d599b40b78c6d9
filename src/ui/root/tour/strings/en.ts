import { defineStrings } from '#model/language.ts';

const en = {
  skip: 'Skip',
  /** `ask` and `hint` set the task, and `now` is shown once it is done. */
  steps: {
    round: {
      ask: 'Press Next round.',
      hint: 'It is in the bar at the bottom.',
      now: 'That was one round. The sentence under the cluster says what happened in it.',
    },
    crash: {
      ask: 'Click a server and crash it.',
      hint: 'You can do this at any point in any run.',
      now: 'The server is down. The second line under the cluster says what is still possible.',
    },
    partition: {
      ask: 'Draw a line between the servers to partition the network.',
      hint: 'With a keyboard, use the menu of the Partition button.',
      now: 'Messages cannot cross the partition. Next round shows how the servers cope.',
    },
    heal: {
      ask: 'Press Heal.',
      hint: 'It repairs everything at once.',
      now: 'The network is whole again, and every server is running.',
    },
    link: {
      ask: 'Press Copy link.',
      hint: 'The link contains the whole run.',
      now: 'A link opens this screen, paused at this moment, and says what you did.',
    },
    drawers: {
      ask: 'Open a drawer to look closer.',
      hint: 'Their buttons are at the right end of the bar.',
      now: 'The drawers show the timeline, each server’s state, the clients’ requests and the checks.',
    },
  },
  saw: ['You can step through rounds, cause faults and copy a link in every subject.'],
  next: { paxos: 'Try Paxos', learn: 'Lessons', home: 'Browse the subjects' },
};

export const tourStrings = defineStrings('tour', en);
