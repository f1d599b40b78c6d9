/** The paragraphs of the help on plans and files. */
export const plansHelpEnglish = {
  planNotes: [
    'A plan has one event per line: a time, such as `1200ms` or `2s`, followed by an action. Empty lines are ignored, and a `#` at the start of a line or after a space begins a comment.',
    '`--plan` takes a file, or the lines themselves: `--plan "1s crash leader; 2s restart crashed"`. Without `--until`, a run lasts for at least 5 seconds after the last line, and goes on until its pending requests have ended.',
    'You can name a node by its role at that moment, as in `2s crash leader`. `follower` is the first running server that does not lead, and `crashed` and `paused` are the first node that is down or paused. In the whole store, add the shard, as in `leader:s2` or `crashed:s2`; `zone:z2` means all nodes of that zone.',
    'An action on a node also takes a list, and then runs once per node: `2s crash n1,n2` or `2s crash n1 n2`. Each role in a list means another node, so `crash follower,follower` crashes two servers. `follower.first` always means the first follower.',
    'The page’s words work too: `isolate leader`, `reconnect n2`, `restore n1-n2`, `time out n2` (which fires its election timer), `power failure n2`, `write x = 1 on n2`, `read x from n2`, `propose tea on n1`, `promote n2` and `make n2 vote no`. `write`, `read` and `propose` use the first client, which sends one request at a time. If it is down or cut off from the server that the line names, another client sends the request, and is added beside that server if the protocol allows it. Such a line is saved as `route request c1>n2 put x 1`, whereas `request c1>n2 put x 1` always uses c1. On the ring, the page reads a key before it writes, but a plan’s `write` does not, so two writes in a row leave conflicting versions.',
    '`isolate` and `reconnect` leave other cuts in place, like the buttons, and are saved as `partition n1 | n2,n3,c1 keeping cuts` and `mend n1-n2,n1-c1`. `reconnect` restores the links of a node and of the clients placed at it, except those to nodes that are still isolated and those that a partition had cut before the node was isolated. A node that was isolated before a partition comes back to both sides.',
    'In a plan, only `isolate` isolates a node. If it lists every node, the last one counts as left alone. After a cut that names a role, as in `isolate leader`, the plan does not know which node is away. Until the next `heal`, `reconnect n1` is then saved as `mend n1 to the largest side`, which joins the largest group of connected nodes.',
    'You can write `kill` for `crash`, `coordinator` or `primary` for `leader`, and `participant`, `replica` or `backup` for `follower`.',
    'To crash a node in the middle of a step, add `cut N` to a `restart`, `fire` or `deliver` line. Only the first N effects of that step happen.',
  ],
  fileNotes: [
    'A scenario or a run is stored as JSON. Only `consensusLab` and `protocol` are required.',
    '`--save` and the web page write runs, which also have `script`, `length`, `position`, `checksum` and `planChecksum`. The script lists the user’s actions. For example, `"231 1204ms crash n3"` crashes n3 after event 231. `store --save` adds `measure`, with the `duration` and the `warmUp` in milliseconds.',
    'A comparison is stored as the file of run A plus the field `comparison`, which contains `b` (run B), `ms` and `unlocked`.',
    '`"stopped": ["n2"]` lists the servers that are down at the start, and `disks` says what each server has stored by then. All fields of a disk are optional. The built-in subjects that are not named below always start empty.',
    'A Raft disk has `currentTerm`, `votedFor`, `members`, `learners` and `log`. An entry is a term, or an object such as `{"term": 1, "command": "put x 1"}`. If a log begins at a later index, as in `{"index": 10, "term": 3}`, all servers share a snapshot of the earlier entries, such as `{"index": 9, "term": 3}`.',
    'A Paxos disk has `promised` and `vBal`, which are ballots such as `2`, `"2:n1"` or `"2.1"`. `vVal` is the accepted value, and `round` is the last round that the server used. A Multi-Paxos disk has `round`, `promised` and `accepted`.',
    'A ZAB disk has `acceptedEpoch`, `currentEpoch` and `log`. An entry is a zxid such as `"1.8"` or `"0x100000008"`, or an object such as `{"zxid": "1.8", "command": "put x 1"}`. `snapshot` is the last zxid in the snapshot, and `base` is the last one that was purged from the log.',
    'In the commit protocols and the hash ring, a disk has `store`, such as `{"x": "10"}`. The ring also has `replicasOnly`, and three-phase commit has `undecided` and `decided`.',
    'In Raft, Multi-Paxos and the hash ring, a disk can have its own membership: `{"members": ["n1", "n2"]}`.',
  ],
};
