import { quantity } from '#base/english.ts';

/** The warnings about a recording from which a new run starts. */
export const recordingEnglish = {
  newRun: (isIntact: boolean, hasActions: boolean) =>
    `${isIntact ? 'the options change the recording' : 'the recording has been edited or no longer matches its checksum'}, so this is a new run of the plan with the current code${hasActions ? ', in which the manual actions are repeated' : ''}`,
  notRepeated: (actions: readonly string[]) =>
    `${quantity(actions.length, 'manual action')} could not be repeated: "${actions.join('; ')}"`,
  changed: (line: string, how: string) => `"${line}": ${how}`,
  onlyReplays:
    'a recording of attached programs cannot be changed; replay it as it was saved, or run the programs again with attach --rerun',
};
