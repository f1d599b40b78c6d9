import type { GuideStrings } from './types.ts';

export const en: GuideStrings = {
  guide: 'Guide',
  step: (step, of) => `Step ${step} of ${of}`,
  next: 'Next',
  pause: 'Pause',
  goOn: 'Go on',
  leave: 'Close the guide',
  unfold: 'Back to the guide',
  showMe: 'Show me',
  youSaid: (answer) => `You say ${answer}.`,
  right: 'You were right.',
  wrong: (answer, right) => `You said ${answer}. It was ${right}.`,
  on: (action, node) => (/\d$/.test(action) ? `${action} on ${node}` : `${action} ${node}`),
  forTouch: (text) => text.replaceAll('Click', 'Tap'),
  elsewhere: 'After what you did, this run goes another way.',
  back: 'Back to the scenario',
  saw: 'What you saw',
  hidden: 'Hidden until you answer or go on',
  handsOn: 'hands-on',
};
