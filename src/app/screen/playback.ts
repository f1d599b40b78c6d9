/**
 * The playback state machine. It has two parallel regions: `mode`, which follows the user's commands immediately, and
 * `frame`, which always runs to completion. The machine never sees worlds. A frame asks the screen to advance its runs
 * to the current virtual time, and only one such request is pending at a time.
 */
import { assign, fromPromise, raise, setup, stateIn } from 'xstate';
import type { Outcome } from '#app/run/advance.ts';
import type { PlaybackMode } from '#app/state.ts';

export type PlaybackEvent =
  | { type: 'play' }
  | { type: 'pause' }
  | { type: 'toggle' }
  /** The user acts on the run or opens another. Playback pauses, and the outcome of the current frame is ignored. */
  | { type: 'act' }
  /** Real milliseconds since the last frame. */
  | { type: 'frame'; elapsed: number }
  /** The run itself stopped playback. */
  | { type: 'ended' }
  | { type: 'break' }
  | { type: 'mend' };

export const playback = setup({
  types: { context: {} as { outdated: boolean }, events: {} as PlaybackEvent },
  actors: { advance: fromPromise<Outcome, number>(() => Promise.reject(new Error('provided by the screen'))) },
  actions: {
    setOutdated: assign({ outdated: (_, outdated: boolean) => outdated }),
    entered: (_, _mode: PlaybackMode) => {
      throw new Error('provided by the screen');
    },
    failed: (_, _parameters: { readonly error: unknown }) => {
      throw new Error('provided by the screen');
    },
  },
  guards: { endsPlaying: ({ context }, outcome: Outcome) => outcome !== 'advanced' && !context.outdated },
}).createMachine({
  id: 'playback',
  context: { outdated: false },
  type: 'parallel',
  states: {
    mode: {
      initial: 'paused',
      on: { break: '.broken' },
      states: {
        paused: {
          entry: { type: 'entered', params: 'paused' },
          on: { play: 'playing', toggle: 'playing' },
        },
        playing: {
          entry: { type: 'entered', params: 'playing' },
          on: { pause: 'paused', toggle: 'paused', act: 'paused', ended: 'paused' },
        },
        broken: {
          entry: { type: 'entered', params: 'broken' },
          on: { mend: 'paused' },
        },
      },
    },
    frame: {
      initial: 'none',
      states: {
        none: {
          on: { frame: { guard: stateIn({ mode: 'playing' }), target: 'advancing' } },
        },
        advancing: {
          entry: { type: 'setOutdated', params: false },
          on: { act: { actions: { type: 'setOutdated', params: true } } },
          invoke: {
            src: 'advance',
            input: ({ event }) => (event.type === 'frame' ? event.elapsed : 0),
            onDone: [
              {
                guard: { type: 'endsPlaying', params: ({ event }) => event.output },
                target: 'none',
                actions: raise({ type: 'ended' }),
              },
              { target: 'none' },
            ],
            onError: { target: 'none', actions: { type: 'failed', params: ({ event: { error } }) => ({ error }) } },
          },
        },
      },
    },
  },
});
