/**
 * All commands of the lab, once: the palette lists them, keys and buttons call them. What can be done to a selected
 * node, link or message stands in `#app/faults/faults.ts` instead.
 */
import { isAttached } from '#app/run/branch.ts';
import { activeLab } from '#app/compare/comparison-status.ts';
import { requestOf } from '#app/faults/faults.ts';
import type { Lab } from '#app/lab.ts';
import { isRecording, momentOf, type LabState } from '#app/state.ts';
import { goToFirstWrong, hasWrong } from '#ui/run/panels/clients/first-wrong.ts';
import { togglePresentation } from './toggle-presentation.ts';
import { timelineCommands, type TimelineCommand } from '#ui/run/timeline/commands.ts';
import { timeCommands, type Command, type CommandId } from './time-commands.ts';

const onTimeline =
  (command: TimelineCommand) =>
  (lab: Lab): void =>
    timelineCommands[command](activeLab(lab));

/** The code that opens and saves files is loaded on first use. */
const onFiles =
  (what: 'openFile' | 'saveFile' | 'restartScenario') =>
  (lab: Lab): void =>
    void import('#ui/shared/files.ts').then((files) => files[what](lab));

const all: readonly Command[] = [
  ...timeCommands,
  { id: 'undo', keys: ['$mod+z'], run: (lab) => activeLab(lab).undo(), available: ({ undoable }) => undoable > 0 },
  {
    id: 'redo',
    keys: ['$mod+Shift+z', '$mod+y'],
    run: (lab) => activeLab(lab).redo(),
    available: ({ redoable }) => redoable > 0,
  },
  { id: 'home', keys: ['g'], run: (lab) => lab.openDialog({ type: 'home' }), available: ({ embedded }) => !embedded },
  {
    id: 'search',
    keys: ['e'],
    run: (lab) => lab.openDialog({ type: 'search' }),
    available: ({ embedded }) => !embedded,
  },
  { id: 'learn', keys: [], run: (lab) => lab.openDialog({ type: 'learn' }), available: ({ embedded }) => !embedded },
  { id: 'rules', keys: ['u'], run: (lab) => lab.openDialog({ type: 'rules' }), available: ({ embedded }) => !embedded },
  {
    id: 'placement',
    keys: ['p'],
    run: (lab) => lab.openDialog({ type: 'placement' }),
    available: ({ embedded }) => !embedded,
  },
  { id: 'locks', keys: [], run: (lab) => lab.openDialog({ type: 'locks' }), available: ({ embedded }) => !embedded },
  { id: 'request', keys: ['q'], run: askRequest, available: ({ branch }) => branch.scenario.clients.length > 0 },
  { id: 'partition', keys: [], run: (lab) => lab.openDialog({ type: 'partition' }) },
  {
    id: 'heal',
    keys: [],
    run: (lab) => void activeLab(lab).choose({ type: 'heal' }),
    available: (state) => Object.values(momentOf(state).world.links).some((link) => link.cut || link.held),
  },
  { id: 'network', keys: [], run: (lab) => lab.openDialog({ type: 'network' }) },
  { id: 'scenario', keys: ['n'], run: (lab) => lab.openDialog({ type: 'scenario' }) },
  { id: 'restart', keys: [], run: onFiles('restartScenario') },
  { id: 'share', keys: ['$mod+Shift+s'], run: (lab) => lab.openDialog({ type: 'share' }) },
  { id: 'save', keys: ['$mod+s'], run: onFiles('saveFile') },
  { id: 'picture', keys: [], run: (lab) => lab.openDialog({ type: 'picture' }) },
  { id: 'present', keys: ['z'], run: togglePresentation },
  { id: 'open', keys: ['$mod+o'], run: onFiles('openFile') },
  { id: 'compare', keys: [], run: (lab) => lab.openDialog({ type: 'compare' }) },
  { id: 'palette', keys: ['$mod+k'], run: (lab) => lab.openDialog({ type: 'palette' }) },
  { id: 'help', keys: ['Shift+?'], run: (lab) => lab.openDialog({ type: 'help' }) },
  {
    id: 'opening',
    keys: [],
    run: () => location.assign('?opening'),
    available: ({ embedded }) => !embedded,
  },
  {
    id: 'tour',
    keys: [],
    run: (lab) => void import('#ui/root/opening/tour.ts').then(({ openTour }) => openTour(lab)),
    available: ({ embedded, presenting }) => !embedded && !presenting,
  },
  { id: 'terms', keys: [], run: (lab) => lab.openDialog({ type: 'terms' }) },
  { id: 'references', keys: [], run: (lab) => lab.openDialog({ type: 'references', cited: null }) },
  { id: 'zoomIn', keys: ['w', '+', 'Shift++'], run: onTimeline('zoomIn') },
  { id: 'zoomOut', keys: ['s', '-'], run: onTimeline('zoomOut') },
  { id: 'panLeft', keys: ['a'], run: onTimeline('panLeft') },
  { id: 'panRight', keys: ['d'], run: onTimeline('panRight') },
  { id: 'fit', keys: ['f'], run: onTimeline('fit') },
  { id: 'filter', keys: ['/'], run: onTimeline('filter') },
  { id: 'marker', keys: ['m'], run: onTimeline('marker') },
  { id: 'cause', keys: ['['], run: onTimeline('cause') },
  { id: 'effect', keys: [']'], run: onTimeline('effect') },
  { id: 'firstWrong', keys: ['v'], run: (lab) => goToFirstWrong(activeLab(lab)), available: hasWrong },
  {
    id: 'order',
    keys: ['o'],
    run: onTimeline('order'),
    available: ({ branch }) => branch.scenario.clients.length > 0,
  },
];

/** What needs simulated servers; what opens another run, which would take the place of the programs; what needs them. */
const ABSENT: { readonly [where in 'attached' | 'live' | 'recording']: readonly CommandId[] } = {
  attached: ['undo', 'redo', 'search', 'scenario', 'restart', 'compare', 'tour'],
  live: ['home', 'learn', 'rules', 'placement', 'locks', 'open', 'opening', 'present'],
  recording: ['request', 'partition', 'heal', 'network'],
};

/** Whether the kind of run on screen has this command at all. */
export function isOffered(id: CommandId, state: LabState): boolean {
  return !isAttached(state) || ![...ABSENT.attached, ...ABSENT[isRecording(state) ? 'recording' : 'live']].includes(id);
}

export const commands = all.map((command): Command => ({
  ...command,
  available: (state) => isOffered(command.id, state) && (command.available?.(state) ?? true),
}));

/** A request goes to the selected node if there is one, else to whom the client likes. */
function askRequest(lab: Lab): void {
  const state = activeLab(lab).store.getState();
  lab.openDialog(requestOf(state, state.selection?.type === 'node' ? state.selection.node : null));
}

export function commandOf(id: CommandId): Command {
  return commands.find((command) => command.id === id)!;
}
