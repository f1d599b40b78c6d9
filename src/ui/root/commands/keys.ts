/**
 * Keyboard handling. Command shortcuts work everywhere, 1 to 9 select a node, and fault keys act on the selection.
 * A control that was focused by keyboard handles keys first, so Space presses it. A control that was clicked does not,
 * so Space still plays or pauses. Single-key shortcuts are disabled while the user is typing or a menu is open, and can
 * be switched off (WCAG 2.1.4). No shortcut works inside `data-own-keys`. See also `input-method.ts` and `layout.ts`.
 */
import { useEffect, useRef, type RefObject } from 'react';
import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { activeLab } from '#app/play/compare/comparison-status.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { clusterOf, serversOnStage } from '#app/plugins/plugin-view.ts';
import type { Lab } from '#app/lab.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { perform } from '#ui/run/faults/perform.ts';
import { faultsOf, targetOf } from '#ui/run/faults/target.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import type { Command } from '#ui/shared/command.ts';
import { commands, isAvailable } from './commands.ts';
import { focusSelection } from '#ui/run/stage/interaction/focus-selection.ts';
import { hasKeyboard, joinKeyboard } from '#ui/shared/keyboard/keyboard-owner.ts';
import { followFocus, reachedByPointer } from '#ui/shared/keyboard/reached.ts';
import { timeCommands } from './time-commands.ts';
import { holdKey } from '#ui/shared/keyboard/typed-ahead.ts';
import { TYPING } from '#ui/shared/keyboard/typing.ts';
import { normaliseKey, singleKeyOf } from '#ui/shared/keyboard/layout.ts';

/** Shortcuts of one layout. They override commands with the same keys. */
export type OwnKeys = readonly Pick<Command, 'keys' | 'enabled' | 'run'>[];

/** Binds the shortcuts while the component is mounted. Attach the returned ref to its focusable `main` element. */
export function useKeys(own?: OwnKeys): RefObject<HTMLElement | null> {
  const lab = useLab();
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    const ends = [focusSelection(lab, main.current!), bindKeys(lab, own)];
    return () => ends.forEach((end) => end());
  }, [lab, own]);
  return main;
}

/** Returns a function that unbinds the keys. */
function bindKeys(lab: Lab, ownKeys: OwnKeys = []): () => void {
  const bindings: { [key: string]: (event: KeyboardEvent) => void } = {};
  const bind = ({ keys = [], run }: OwnKeys[number], canRun: Command['enabled'], isEdit = false): void => {
    for (const key of keys) {
      const reach = !key.includes('$mod') ? 'single' : isEdit ? 'edits' : 'everywhere';
      bindings[key] = (event) => {
        if (rests(lab, event, reach) || canRun?.(activeLab(lab).store.getState()) === false) return;
        event.preventDefault();
        run(lab);
      };
    }
  };
  for (const command of commands) {
    // Key presses can arrive faster than the run moves, so the transport's commands are queued without a check.
    const isQueued = timeCommands.some(({ id }) => id === command.id);
    const canRun = (state: LabState): boolean =>
      isQueued || isAvailable(command, state, controllerOf(activeLab(lab)).can);
    bind(command, canRun, command.id === 'undo' || command.id === 'redo');
  }
  for (const own of ownKeys) bind(own, own.enabled);
  const obey = (event: KeyboardEvent): void => {
    if (!(event instanceof KeyboardEvent)) return; // Autofill sends a keydown event without a key.
    const active = activeLab(lab);
    const state = active.store.getState();
    // The selection's keys take precedence over commands. For example, Q sends a request to the selected node.
    const key = singleKeyOf(event);
    if (key !== '' && !rests(lab, event, 'single'))
      if (selectByDigit(active, key) || performByKey(active, state, key)) event.preventDefault();
    if (event.key === 'Escape' && state.selection !== null && !rests(lab, event, 'edits')) {
      event.preventDefault();
      active.select(null);
    }
    const pressed = new KeyboardEvent(event.type, normaliseKey(event));
    for (const [shortcut, run] of Object.entries(bindings))
      if (matchKeybindingPress(pressed, parseKeybinding(shortcut)[0]!)) run(event);
  };
  const obeyFirst = (event: KeyboardEvent): void => {
    if (!(event instanceof KeyboardEvent) || (hasKeyboard(lab) && holdKey(lab, event))) return;
    // A focused element handles letters and Shift itself, even if it is not selected, to crash a server or move a flag.
    const own = event.shiftKey || (event.key !== ' ' && event.key.length === 1);
    const marks = own && (event.target as Element).closest?.('[data-key]');
    if (!reachedByPointer() || marks) return;
    if (event.key === 'Escape' && (event.target as Element).closest?.('[data-own-escape]')) return;
    obey(event);
    if (!event.defaultPrevented) return;
    event.stopPropagation();
    // Firefox clicks a button when Space is released, even if the keydown event was cancelled.
    if (event.key === ' ') window.addEventListener('keyup', (up) => up.preventDefault(), { capture: true, once: true });
  };
  const forget = followFocus();
  window.addEventListener('keydown', obeyFirst, true);
  window.addEventListener('keydown', obey);
  const leave = joinKeyboard(lab);
  return () => {
    leave();
    forget();
    window.removeEventListener('keydown', obeyFirst, true);
    window.removeEventListener('keydown', obey);
  };
}

/** Whether shortcuts should ignore this key press. `edits` covers shortcuts that text fields also have, like undo. */
function rests(lab: Lab, event: KeyboardEvent, reach: 'single' | 'edits' | 'everywhere'): boolean {
  if (event.defaultPrevented || !hasKeyboard(lab) || lab.store.getState().page !== null) return true;
  if (lab.screen.drawers.getState().summary !== null) return true;
  const { dialog, preferences, presenting } = lab.store.getState();
  const target = event.target instanceof Element ? event.target : null;
  const within = (selector: string): boolean => target?.closest(selector) != null;
  const clicked = reachedByPointer();
  if (within('[role="menu"], [role="listbox"]') || (within('[role="dialog"]') && (dialog !== null || !clicked)))
    return true;
  if (within('[data-own-keys]')) return true;
  if (within(TYPING)) return reach !== 'everywhere';
  if (reach !== 'single') return false;
  if (!preferences.keys) return true;
  if (clicked) return false;
  const presses = event.key === ' ' || event.key === 'Enter';
  // The presenter's keys still work while an answer option has the focus.
  if (presenting && !presses && !event.key.startsWith('Arrow')) return false;
  return within('input, select') || (presses && within('button, a, [role="button"], [role="tab"], [role="switch"]'));
}

function selectByDigit(lab: Lab, key: string): boolean {
  const state = lab.store.getState();
  const node = clusterOf(state.branch).servers[Number(key) - 1];
  if (!/^[1-9]$/.test(key) || node === undefined) return false;
  if (!serversOnStage(state.branch, momentOf(state).world).includes(node)) return false;
  lab.select({ type: 'node', node });
  return true;
}

function performByKey(lab: Lab, state: LabState, key: string): boolean {
  const wanted = key.toLowerCase();
  const target = targetOf(state.selection);
  const fault = (target === null ? [] : faultsOf(state, target)).find(
    (candidate) => candidate.key?.toLowerCase() === wanted,
  );
  if (fault === undefined) return false;
  perform(lab, fault);
  return true;
}
