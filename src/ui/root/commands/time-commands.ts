/**
 * The commands of the transport, which the first frame has. All other commands stand in `commands.ts`, which comes
 * later.
 */
import type { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import type { TimelineCommand } from '#ui/run/timeline/commands.ts';
import { faster, slower } from './speeds.ts';

export type CommandId =
  | 'toggle'
  | 'back'
  | 'on'
  | 'roundBack'
  | 'roundOn'
  | 'landmarkBack'
  | 'landmarkOn'
  | 'start'
  | 'newest'
  | 'slower'
  | 'faster'
  | 'undo'
  | 'redo'
  | 'home'
  | 'search'
  | 'rules'
  | 'learn'
  | 'placement'
  | 'locks'
  | 'request'
  | 'partition'
  | 'heal'
  | 'network'
  | 'scenario'
  | 'restart'
  | 'share'
  | 'save'
  | 'picture'
  | 'present'
  | 'open'
  | 'compare'
  | 'palette'
  | 'help'
  | 'terms'
  | 'references'
  | 'opening'
  | 'tour'
  | 'firstWrong'
  | TimelineCommand;

export interface Command {
  readonly id: CommandId;
  /** As tinykeys writes them; the first is shown. */
  readonly keys: readonly string[];
  readonly run: (lab: Lab) => void;
  /** Absent: always. */
  readonly available?: (state: LabState) => boolean;
}

export const timeCommands: readonly Command[] = [
  { id: 'toggle', keys: ['Space', 'k'], run: (lab) => lab.toggle() },
  { id: 'back', keys: [',', 'ArrowLeft'], run: (lab) => lab.step(-1), available: ({ cursor }) => cursor > 0 },
  { id: 'on', keys: ['.', 'ArrowRight'], run: (lab) => lab.step(1) },
  { id: 'roundBack', keys: ['Shift+ArrowLeft'], run: (lab) => lab.round(-1), available: ({ cursor }) => cursor > 0 },
  { id: 'roundOn', keys: ['Shift+ArrowRight'], run: (lab) => lab.round(1) },
  {
    id: 'landmarkBack',
    keys: ['PageUp', 'Shift+<', '<'],
    run: (lab) => lab.landmark(-1),
    available: ({ cursor }) => cursor > 0,
  },
  { id: 'landmarkOn', keys: ['PageDown', 'Shift+>'], run: (lab) => lab.landmark(1) },
  { id: 'start', keys: ['Home'], run: (lab) => lab.seek(0), available: ({ cursor }) => cursor > 0 },
  { id: 'newest', keys: ['End'], run: (lab) => lab.seek(lab.store.getState().branch.moments.length - 1) },
  { id: 'slower', keys: ['j'], run: (lab) => lab.setSpeed(slower(lab.store.getState().speed)) },
  { id: 'faster', keys: ['l'], run: (lab) => lab.setSpeed(faster(lab.store.getState().speed)) },
];

/** `$mod+Shift+z` as a person reads it. */
export function shownKey({ keyNames }: { readonly keyNames: { readonly [key: string]: string } }, key: string): string {
  const mac = navigator.platform.startsWith('Mac');
  return (
    key
      .replace('$mod', mac ? '⌘' : 'Control')
      .replace('Arrow', '')
      .replace('Shift+?', '?')
      .replace('Shift+<', '<')
      .replace('Shift+>', '>')
      .split('+')
      .map((part) => (part.length === 1 ? part.toUpperCase() : (keyNames[part] ?? part)))
      .join(mac ? '' : '+') || '+'
  );
}
