/** What the user may do on the run screen. Components and commands read it as `Controller.can`. */
import type { Editing, Mode } from './mode.ts';

export interface Context {
  readonly mode: Exclude<Mode, Editing>['kind'];
  readonly role: 'own' | 'author' | 'reader';
  /** `second` is one second of a load test, `live` is attached programs, and `recording` is a saved run of them. */
  readonly source: 'simulated' | 'second' | 'live' | 'recording';
  readonly traffic: 'unsupported' | 'off' | 'on';
  readonly start: 'unsupported' | 'closed' | 'editing';
  /** A key placement covers the run. */
  readonly showsPlacement: boolean;
  readonly embedded: boolean;
  readonly presenting: boolean;
  readonly isCore: boolean;
  readonly isAsking: boolean;
  readonly isFreePlay: boolean;
  readonly guideWaits: boolean;
}

export type Capabilities = Readonly<ReturnType<typeof capabilitiesOf>>;

export function capabilitiesOf(context: Context) {
  const { mode, role, source, traffic, start, embedded, presenting, isCore, isAsking, isFreePlay } = context;
  const isAttached = ['live', 'recording'].includes(source);
  const isStorable = context.showsPlacement || source === 'simulated';
  const isIn = (...kinds: Context['mode'][]): boolean => kinds.includes(mode);
  const isGuided = isIn('guide', 'lesson') && (context.guideWaits || !isFreePlay);
  // Traffic that was carried into a comparison must be stopped before the runs can conclude.
  const allowsTraffic = mode === 'comparison' ? traffic === 'on' : isFreePlay && mode !== 'witness';
  // Even in free play, a click pauses a witness and an embedded lab.
  const resumePlay = isFreePlay && mode !== 'witness' && start !== 'editing' && !embedded && !isAttached;
  return {
    act: source !== 'recording',
    undo: !isAttached,
    simulate: !isAttached, // Start, restart or compare simulated runs.
    useWholeRun: source !== 'second', // A second begins at a checkpoint.
    listSteps: source === 'simulated',
    editSteps: source === 'simulated' && !isIn('comparison', 'lesson', 'exercise') && !isAsking,
    editStart: start !== 'unsupported' && !isIn('comparison', 'exercise') && !embedded && !presenting,
    traffic: allowsTraffic && isCore && traffic !== 'unsupported' && start !== 'editing',
    remark: isStorable && (context.showsPlacement || isIn('free', 'guide', 'comparison')),
    resumePlay, // Play goes on after the user has acted.
    playLive: resumePlay && isCore && role !== 'reader', // Play slows time down instead of stopping it.
    playByRound: mode !== 'comparison' && !isAttached,
    seeAnswers: mode !== 'exercise' && !isAsking,
    seeFuture: !isGuided && mode !== 'exercise' && role !== 'reader' && !presenting,
    // Another run could give away the answer to a lesson or an exercise, and a comparison could not be restored.
    leaveRun: !isIn('comparison', 'lesson', 'exercise'),
    suggestRule: !isIn('lesson', 'exercise') && isFreePlay, // A conclusion offers to switch a rule off.
    replaceScreen: source !== 'live', // Open a file or present.
    browse: source !== 'live' && !embedded, // Go to the site's pages and the editor.
    store: isStorable && !embedded,
  };
}

/** The summary is about one simulated run, and would give away the answer to a question. */
export const SUMMARY_NEEDS = ['listSteps', 'leaveRun', 'seeAnswers'] as const;

export function canSummarise(can: Capabilities): boolean {
  return SUMMARY_NEEDS.every((need) => can[need]);
}
