/** English text of the help dialog. */
import { defineStrings } from '#model/language.ts';

const en = {
  title: 'Help and shortcuts',
  text: 'You can use the lab with a mouse, a touchscreen or the keyboard. Every fault is recorded, appears on the timeline and can be undone. While the Timeline is open by time, Left and Right step by event.',
  keys: 'Keyboard shortcuts',
  things: 'With a node, link or message selected',
  mouse: 'Mouse and touch',
  mouseLines: [
    'Use the toolbar at the bottom to crash, partition or slow down servers, send requests and undo your changes.',
    'Click a node, a message or a link to see its details and the available actions.',
    'To open its context menu, right-click it, press and hold it, or press Shift+F10.',
    'Drag from one node to another to cut the link between them.',
    'Drag along a link to cut it in that direction only.',
    'To partition the network, start on the background and draw a line between the nodes, or a loop around some of them.',
  ],
  timelineLines: [
    'In the Timeline by round, click a title to go to its round, or an arrow to select its message. The arrow keys also move between them.',
    'In the Timeline by time, click or drag to move through the run. If you change something in the past, the original run is kept as a branch.',
    'Drag a flag on the timeline to move that fault to another time.',
  ],
  selectKeys: 'Select a node',
  presenting: 'In presentation mode',
  presenterKeys: {
    next: 'Go to the next step of a guide or lesson; without one, show the results',
    remote: 'Go to the next step; without a guide, to the next round',
    remoteBack: 'Go to the previous step; without a guide, to the previous round',
    results: 'Show or hide the results',
    leave: 'Leave presentation mode',
  },
};

export const helpStrings = defineStrings('help', en);
