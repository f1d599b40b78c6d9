/** The actions of the context menu without the gesture: buttons for the common ones, and a menu for the rest. */
import {
  Archive,
  ArrowRight,
  ArrowUp,
  CircleHelp,
  CircleMinus,
  CirclePlus,
  Clock,
  Copy,
  Eye,
  Gauge,
  Hand,
  HardDrive,
  Link,
  Lock,
  LockOpen,
  Pause,
  Pencil,
  Play,
  RotateCcw,
  Scissors,
  Send,
  ThumbsDown,
  Timer,
  Unplug,
  X,
  Zap,
} from 'lucide-react';
import type { ComponentType, ReactNode } from 'react';
import { hasQuestions } from '#app/play/ask/load-inquiry.ts';
import type { Fault, FaultId } from '#app/play/faults/faults.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversOf } from '#model/servers.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { askAbout } from '#ui/run/asking.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings, useView } from '#ui/shared/use-lab.ts';
import { FaultDropdown, FaultItem } from './FaultDropdown.tsx';
import styles from './faults.module.css';
import { perform } from './perform.ts';
import { faultLabel, keyLabel, shortLabel, targetLabel, type FaultTarget } from './target.ts';
import { useFaults } from './use-faults.ts';
import { faultStrings } from './strings/en.ts';

/** The common actions in the order of their buttons. Faults have an amber icon. */
const COMMON: readonly (readonly [FaultId, ComponentType<{ readonly size: number }>, isFault: boolean])[] = [
  ['write', Pencil, false],
  ['read', Eye, false],
  ['propose', Pencil, false],
  ['transact', Pencil, false],
  ['voteNo', ThumbsDown, false],
  ['lock', Lock, false],
  ['unlock', LockOpen, false],
  ['use', Pencil, false],
  ['post', Pencil, false],
  ['upload', ArrowUp, false],
  ['fetch', Eye, false],
  ['startLoad', Play, false],
  ['stopLoad', X, false],
  ['slowWork', Clock, true],
  ['normalWork', Clock, false],
  ['drain', CircleMinus, false],
  ['enable', CirclePlus, false],
  ['corrupt', Pencil, true],
  ['destroy', X, true],
  ['follow', Link, false],
  ['promote', ArrowUp, false],
  ['move', ArrowRight, false],
  ['takeBackup', Archive, false],
  ['restore', RotateCcw, false],
  ['restoreLatest', RotateCcw, false],
  ['crash', Zap, true],
  ['restart', RotateCcw, false],
  ['isolate', Unplug, true],
  ['rejoin', Link, false],
  ['slowDown', Gauge, true],
  ['restoreSpeed', Gauge, false],
  ['slowDisk', HardDrive, true],
  ['restoreDisk', HardDrive, false],
  ['pause', Pause, true],
  ['resume', Play, false],
  ['fire', Timer, false],
  ['heartbeat', Timer, false],
  ['retry', RotateCcw, false],
  ['giveUp', X, false],
  ['request', Send, false],
  ['join', CirclePlus, false],
  ['remove', CircleMinus, false],
  ['replace', CirclePlus, false],
  ['deliver', Send, false],
  ['cutBoth', Scissors, true],
  ['mend', Link, false],
  ['hold', Hand, true],
  ['holdLink', Hand, true],
  ['release', Play, false],
  ['releaseLink', Play, false],
  ['delay', Clock, true],
  ['drop', X, true],
  ['duplicate', Copy, true],
  ['tuneLink', Gauge, true],
];

/** `children` are further controls, which share the last row with the menu. */
export function FaultButtons({ target, children }: { readonly target: FaultTarget; readonly children?: ReactNode }) {
  const lab = useLab();
  const strings = useStrings(faultStrings);
  const faults = useFaults(target);
  const { keys, language } = useLabState(({ preferences, language }) => ({ keys: preferences.keys, language }));
  // The protocol's own requests take the place of the request dialog.
  const hasActions = faults.some(({ does }) => 'action' in does);
  const isDown = faults.some(({ id }) => id === 'restart');
  const hasSlowDisk = faults.some(({ id }) => id === 'restoreDisk');
  // In a low window, a further row would keep a server's card from fitting between the servers.
  const isLow = useMedia('(max-height: 759px)');
  const isInMenu: { readonly [id in FaultId]?: boolean } = {
    request: hasActions,
    replace: !isDown,
    slowDisk: isDown || hasSlowDisk || (isLow && target.type === 'node'),
  };
  const common = COMMON.filter(([id]) => !isInMenu[id]).flatMap(([id, Icon, isFault]) =>
    faults.filter((fault) => fault.id === id).map((fault) => ({ fault, Icon, isFault })),
  );
  const others = faults.filter((fault) => !common.some((one) => one.fault === fault));
  const act = (fault: Fault): void => {
    perform(lab, fault);
    // The State drawer goes on showing the selection.
    if (fault.refused === null && lab.screen.drawers.getState().tab !== 'state') lab.select(null);
  };
  return (
    <div className={styles.buttons} role="group" aria-label={targetLabel(strings, target)}>
      {common.map(({ fault, Icon, isFault }, index) => (
        <button
          key={faultLabel(strings, fault)}
          type="button"
          className={styles.button}
          data-fault={isFault}
          data-divided={(fault.id === 'crash' && index > 0) || undefined}
          aria-label={faultLabel(strings, fault)}
          aria-disabled={fault.refused !== null}
          title={fault.refused === null ? faultLabel(strings, fault) : explainRefusal(fault.refused, language)}
          onClick={() => act(fault)}
        >
          <Icon size={15} aria-hidden />
          {shortLabel(strings, fault)}
          {index === 0 && <SenderHint fault={fault} />}
          {fault.refused?.kind === 'no-session' && <span className={styles.sender}>{strings.needsSessions}</span>}
          {keys && fault.key !== null && <kbd className={styles.key}>{keyLabel(strings, fault.key)}</kbd>}
        </button>
      ))}
      <div className={styles.footer}>
        {target.type === 'node' && <ElectionQuestion node={target.node} />}
        <div className={styles.more}>
          {children}
          {others.length > 0 && (
            <FaultDropdown className={controls.plain} label={strings.more} chevron>
              {others.map((fault) => (
                <FaultItem key={faultLabel(strings, fault)} fault={fault} onChoose={act} />
              ))}
            </FaultDropdown>
          )}
        </div>
      </div>
    </div>
  );
}

function ElectionQuestion({ node }: { readonly node: NodeId }) {
  const lab = useLab();
  const { canWin } = useStrings(faultStrings);
  const canAsk = useLabState(({ branch }) => hasQuestions(branch) && serversOf(branch).includes(node));
  if (useView().asksAboutElections !== true || !canAsk) return null;
  return (
    <button type="button" className={styles.button} onClick={() => askAbout(lab, { subject: node, isServer: true })}>
      <CircleHelp size={15} aria-hidden />
      {canWin}
    </button>
  );
}

function SenderHint({ fault: { does } }: { readonly fault: Fault }) {
  const { senders } = useStrings(faultStrings);
  const sender = 'action' in does ? does.action.sender : null;
  if (sender === null || sender.kind === 'idle') return null;
  return <span className={styles.sender}>{senders[sender.kind](sender.client)}</span>;
}
