/** The line under the sentence: a property that has just failed, what the network did, or how the outlook has changed. */
import { Bandage, Network, Scissors, ShieldAlert, Zap, type LucideIcon } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { repairsOf } from '#app/play/faults/faults.ts';
import { isPlayingLive } from '#app/play/stepping/play-rounds.ts';
import { failureSince, outlookSince, type NewFailure } from '#app/narration/rounds/news.ts';
import { joinSentences } from '#base/prose.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { useHeal } from '#ui/run/faults/use-heal.ts';
import { useNow } from '#ui/run/now.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import { useReading, useRound } from '#ui/run/use-round.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';
import { narrationStrings } from './strings/en.ts';

const STEADY_MS = 2_000;

/** The event before the round on screen. */
function useRoundStart(): number {
  return Math.min(useNow().cursor, (useRound().current?.round.from ?? 1) - 1);
}

/** What has failed in the round on screen. */
export function useFailure(): NewFailure | null {
  const { branch, cursor } = useNow();
  const reading = useReading();
  const since = useRoundStart();
  return reading && failureSince(reading.voice, branch, since, cursor);
}

const nodesOf = (repairs: readonly Choice[], type: 'restart' | 'resume'): readonly NodeId[] =>
  repairs.flatMap((repair) => (repair.type === type ? [repair.node] : []));

interface Props {
  readonly failure: NewFailure | null;
  readonly network?: string | undefined;
  /** A fault or a repair shows the whole outlook. While something is broken, other rounds show what is new in it. */
  readonly outlook: 'never' | 'whileBroken' | 'always';
}

export interface Second {
  readonly text: string;
  readonly Icon: LucideIcon;
  readonly repairs: readonly Choice[];
  readonly attributes: { readonly [name: `data-${string}`]: string | true };
}

export function SecondLine(props: Props) {
  const line = useSecondLine(props);
  return line && <SecondText {...line} />;
}

export function SecondText({ text, Icon, repairs, attributes }: Second) {
  return (
    <p className={styles.second} {...attributes}>
      <Icon size="1em" aria-hidden />
      <span>
        {text} <Remedy repairs={repairs} />
      </span>
    </p>
  );
}

/** There is room for one line. A violation comes first, then the network or a prediction, another failure and what is broken. */
export function useSecondLine({ failure, network, outlook: when }: Props): Second | null {
  const strings = useStrings(narrationStrings);
  const reading = useReading();
  const { branch, cursor, world, checkState } = useNow();
  // Beside a stopped server, the outlook would count those that are about to start as down.
  const isStarting = branch.scenario.servers.some((id) => world.nodes[id]!.boots === 0);
  const repairs = when === 'never' || isStarting ? [] : repairsOf(world);
  const isShown = repairs.length > 0 || when === 'always';
  const since = useRoundStart();
  const isWhole = when === 'always' || since === 0;
  const latest = useMemo(() => {
    if (!isShown || reading === null) return '';
    return isWhole ? reading.outlook(branch, cursor) : outlookSince(reading.voice, branch, since, cursor);
  }, [reading, branch, since, cursor, isShown, isWhole]);
  const outlook = useSteadyText(
    latest,
    `${branch.script.length} ${useControl(({ lull }) => lull !== null) ? '' : since}`,
  );
  const predicts = outlook !== '' && checkState.diskFaults.length === 0;
  if (failure !== null && (failure.state === 'violated' || !predicts)) {
    const attributes = { 'data-outcome': failure.state, 'data-result': true, 'data-conclusion': true } as const;
    return { text: failure.text, Icon: ShieldAlert, repairs, attributes };
  }
  if (network !== undefined && when === 'whileBroken')
    return { text: network, Icon: Network, repairs: [], attributes: { 'data-line': 'network' } };
  const [down, paused] = [nodesOf(repairs, 'restart'), nodesOf(repairs, 'resume')];
  const isCut = repairs.some(({ type }) => type === 'heal');
  const facts = [
    down.length > 0 && strings.down(down),
    paused.length > 0 && strings.paused(paused),
    isCut && strings.cut,
  ];
  const text = outlook || joinSentences(facts.filter((fact) => fact !== false));
  if ((isWhole ? text : outlook) === '') return null;
  const Icon = isCut ? Scissors : repairs.length > 0 ? Zap : Bandage;
  return { text, Icon, repairs, attributes: { 'data-line': 'outlook' } };
}

/** During live Play, a text stays long enough to be read, unless the `headline` that it belongs to changes. */
function useSteadyText(text: string, headline: string): string {
  const isPlaying = useControl(({ lab }) => isPlayingLive(lab));
  const [shown, setShown] = useState({ text, headline, since: -Infinity });
  useEffect(() => {
    if (!isPlaying) return;
    const isSameHeadline = shown.headline === headline && shown.since > -Infinity;
    if (isSameHeadline && shown.text === text) return;
    const wait = isSameHeadline ? shown.since + STEADY_MS - performance.now() : 0;
    const timer = setTimeout(() => setShown({ text, headline, since: performance.now() }), wait);
    return () => clearTimeout(timer);
  }, [text, headline, shown, isPlaying]);
  return isPlaying && shown.headline === headline ? shown.text : text;
}

/** Offers one kind of repair. Heal does all of them, as it does in the bar. */
function Remedy({ repairs }: { readonly repairs: readonly Choice[] }) {
  const controller = useController();
  const strings = useStrings(narrationStrings);
  const { heal } = useHeal();
  const type = repairs[0]?.type;
  if (!useControl(({ can }) => can.act) || type === undefined) return null;
  const label = type === 'restart' || type === 'resume' ? strings[type](nodesOf(repairs, type)) : strings.heal;
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.remedy}`}
      data-first
      onClick={type === 'heal' ? heal : () => void controller.act(repairs.filter((repair) => repair.type === type))}
    >
      {label}
    </button>
  );
}
