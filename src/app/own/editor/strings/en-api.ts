/** What the editor's completion says about each name of the API. */
import { defineStrings } from '#model/language.ts';

const en = {
  node: {
    state: 'This server’s state. Change it in place, and keep it plain JSON data.',
    id: 'This server’s name, such as n1.',
    servers: 'The names of all servers, including this one.',
    others: 'The names of all other servers.',
    majority: 'The number of servers that form a majority.',
    isByzantine: 'True if this server may lie in this run.',
    send: 'Sends a message to one server or to a list of servers. Its type selects the handler, and the picture shows its label.',
    setTimer: 'Starts a timer that fires once, between min and max ms from now. Setting it again replaces it.',
    cancelTimer: 'Stops a timer.',
    persist: 'Writes the persistent fields to disk, with an fsync.',
    reply: 'Responds to a client’s request.',
    redirect: 'Tells the client that its request was not executed, and which server to try. Null means any other.',
    decide: 'Reports a decision. Agreement is violated if two decisions for one slot differ.',
    explain:
      'Gives this step its sentence in the rounds. The lab fills in {node} and the values. Null leaves the step out.',
    quorum: 'Shows which servers this one has counted so far. By default, it needs a majority of all servers.',
    enabled: 'False while the user has switched this rule off.',
  },
  request: {
    client: 'The client’s name, such as c1.',
    seq: 'The number of this request among those of its client.',
    command: 'What the client asks for.',
  },
  protocol: {
    name: 'The name that the page shows.',
    servers: 'Fixes the size of the cluster. The default is 3 servers, and some random tests use 5.',
    initialState: 'Returns a server’s state, as plain JSON data.',
    persistent: 'The fields that persist() writes. A crash resets all others.',
    start: 'Runs on the first start and after every crash.',
    request: 'Handles a client’s request.',
    messages: 'One handler per message type: (node, message, from).',
    timers: 'One handler per timer: (node).',
    application: 'What clients send: keyValue, or { commands, initial?, execute? }.',
    clientRetries: 'Clients resend a write that gets no reply, so servers must detect duplicates.',
    faults: 'What random tests inject: crash, pause, partition, latency, loss and duplication. The default is all.',
    byzantine: 'The number of servers that may lie.',
    recoversWithin: 'Adds the property Progress: after this many ms without a fault, new requests must succeed.',
    leads: 'Returns the term in which this server is leader, or null.',
    properties: 'Named functions of all running servers’ states. Each returns true, false or a sentence.',
    eventually:
      'Like properties, but they must hold only from recoversWithin ms (or 1,000) after the last fault and request.',
    maxDown: 'How many servers may stay down for good. The properties must hold all the same.',
    firstIndex: 'The number that the picture gives to log[0]: 0 or 1.',
    fifo: 'Every link delivers its messages in order, and at most once.',
    layout: 'Draws the servers as a chain or a ring.',
    controller: 'A server that the picture leaves out of the chain or ring, and out of the logs.',
    rules: 'Safeguards that users can switch off, each with a description.',
    scenarios: 'Runs that the page offers, by title. They are also tests.',
    display: 'Returns { role?, term?, badges?, next? } for the picture.',
  },
  scenario: {
    plan: 'Timed actions, one per line, such as 500ms crash leader.',
    about: 'One sentence about what to watch.',
    until: 'The length of the test in ms. By default, it ends 5 s after the plan’s last line.',
    servers: 'The number of servers.',
    byzantine: 'The servers that lie in this scenario.',
    off: 'The rules that are switched off.',
    expect: 'A goal that the run must reach, such as c2.1 = ok 1.',
    violates: 'The property that the run is meant to violate.',
    hint: 'Shown when the test fails.',
  },
};

export const apiStrings = defineStrings('editor-api', en);
