/**
 * The messages of errors in a user's code. This file is loaded into the sandbox, so it imports nothing. The messages are
 * created in English, because a server's error is part of the run, and a run must be the same in every language.
 */
export const mistakes = {
  noProtocol: 'The file must export a protocol: export default protocol({ name, initialState, … })',
  noTests: "A file of tests must export a table of them: export default { 'Title': { plan, expect } }",
  noInitialState: 'The protocol needs a function initialState, which returns the state of a new server',
  stateNotAnObject: 'initialState must return an object, as in initialState: () => ({ count: 0 })',
  notAFunction: (field: string) => `${field} must be a function`,
  notATable: (field: string) => `${field} must be an object`,
  otherImport: (name: string) => `A protocol can import only 'consensus-lab', not '${name}'`,
  notDefined: (field: string, key: string) => `${field}.${key} is not defined`,
  noType: "A message needs a type, as in node.send('n2', { type: 'Ping' })",
  noServer: (id: string) => `There is no server ${id}`,
  notARequest: 'The first argument must be the request that the client sent',
  badTimeout: (min: number, max: number) => `setTimer needs times in ms with 0 ≤ min ≤ max, but got ${min} and ${max}`,
  badSlot: (slot: string) => `decide needs a whole number as its slot, but got ${slot}`,
  badSentence: "explain needs a sentence and its values, as in node.explain('{node} votes for {from}.', { from })",
  badQuorum: "quorum needs a list of servers, and numbers that fit the cluster, as in node.quorum(['n1'], 2, 3)",
  nothingPersistent: 'persist() needs a list of fields in `persistent`',
  asyncHandler: 'Handlers cannot be async. Send a message, and handle the response in another handler',
  asyncCode:
    'Handlers cannot be async, so code after await or in .then() never runs. Send a message, and handle the response in another handler',
  notCallable: (callee: string) => `${callee} is not a function`,
  unavailable: (name: string) => `${name} is not available in the sandbox`,
  decorator: 'Decorators are not available in the sandbox',
  namespace: (name: string) =>
    `TypeScript namespaces are not supported, so the values in ${name} do not exist. Use an object instead`,
  noLocales: 'The sandbox has no locales, so toLocaleString does not format numbers',
  newField: (field: string) => `initialState has no field ${field}. Check its spelling, or give it an initial value`,
  unsentField: (type: string, field: string) =>
    `No ${type} message is sent with a field ${field}. Check its spelling here and where the message is sent`,
  clearTimeout: "Use node.cancelTimer('name') to stop a timer",
  selfMessages: (limit: number) => `The server sent itself more than ${limit} messages in one step`,
  tooManyEffects: (limit: number) =>
    `One step sent, logged or wrote more than ${limit} times. Is there an endless loop?`,
  instanceOf: (type: string) => `${/^[aeio]/i.test(type) ? 'an' : 'a'} ${type}`,
  notJson: (path: string, what: string) =>
    `${path} is ${what}. Use only objects, arrays, strings, finite numbers, booleans and null`,
  setTimeout: "Use node.setTimer('name', 100), so that the timer stops when its server crashes",
  date: 'Use Date.now(), which reads the server’s simulated clock',
  /** QuickJS knows only the line of the last call, or that of the function's start. */
  tooLong: 'The code ran for too long. Is there an endless loop in this function?',
  tooDeep: 'The code or its data is nested too deeply. Is there an endless recursion?',
  outOfMemory: (megabytes: number) =>
    `The code needs more than ${megabytes} MB of memory. Does something grow without end?`,
  circular: 'The state or a message contains itself, so it cannot be stored as JSON',
  stateReplaced: 'node.state cannot be replaced. Change its fields, or use Object.assign(node.state, { … })',
  frozen: (detail: string) => `Globals and built-in objects cannot be changed, so keep data in node.state (${detail})`,
  answerTooLarge: 'The state and messages of this step are larger than 1 MB',
  sandboxStopped: 'The sandbox has stopped, probably because some data is nested too deeply. Run the file again',
};
