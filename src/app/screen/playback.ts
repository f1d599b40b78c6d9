/**
 * What may happen now. Two things run in parallel: what the user wants (`mode`), which changes at once, and the current
 * frame (`frame`), which is always finished. The chart knows modes, never worlds: a frame asks the screen to bring its
 * runs up to where virtual time should be, and there is never more than one such request.
 */
import { assign, createMachine, fromPromise, raise, stateIn, type setup } from 'xstate';

/** How a frame ended: time may go on; nothing can happen any more; a run has come to a moment at which it is to stop; it is as long as it may be. */
export type Outcome = 'advanced' | 'stuck' | 'stopped' | 'limit';

export type Mode = 'paused' | 'playing' | 'broken';

export type PlaybackEvent =
  | { type: 'play' }
  | { type: 'pause' }
  | { type: 'toggle' }
  /** The user does something to the run, or opens another: playing pauses, and the frame under way says nothing about what follows. */
  | { type: 'act' }
  /** Real milliseconds since the last frame. */
  | { type: 'frame'; elapsed: number }
  /** The run itself ended playing. */
  | { type: 'ended' }
  | { type: 'break' }
  | { type: 'mend' };

/** The library's `setup` brings all kinds of actions into the first load: this has its types, and the machine alone. */
const prepared = ((parts: Parameters<typeof createMachine>[1]) => ({
  createMachine: (config: Parameters<typeof createMachine>[0]) => createMachine(config, parts),
})) as unknown as typeof setup;

export const playback = prepared({
  types: { context: {} as { outdated: boolean }, events: {} as PlaybackEvent },
  actors: { advance: fromPromise<Outcome, number>(() => Promise.reject(new Error('provided by the screen'))) },
  actions: {
    setOutdated: assign({ outdated: (_, outdated: boolean) => outdated }),
    entered: (_, _mode: Mode) => {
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
