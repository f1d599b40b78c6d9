/**
 * Recognises the lines in which a server reports its role. They are written by raft.go and node.go of etcd-raft, by raft.go
 * of HashiCorp's Raft, and by QuorumPeer, Leader and FastLeaderElection of ZooKeeper. Loggers add their own text around them.
 */
import type { LoggedRole, LoggedSystem, TraceEvent } from '#checks/traces/trace.ts';

type Line = Pick<TraceEvent, 'title' | 'fields'>;

export interface Report {
  readonly system: LoggedSystem;
  /** `started` follows the first role of a new process, and `past-term` gives the term of the role that has just ended. */
  readonly kind: 'role' | 'starting' | 'started' | 'stopped' | 'names-leader' | 'lost-leader' | 'past-term';
  readonly role: LoggedRole | undefined;
  readonly term: number | null;
  /** The ids of the writer and of its leader. */
  readonly self: string | undefined;
  readonly leader: string | undefined;
  /** ZooKeeper elects first, and then the leader synchronises with a quorum. */
  readonly isSynced: boolean;
}

type Pattern = readonly [kind: Report['kind'], pattern: RegExp, role?: LoggedRole];

const PATTERNS: { readonly [system in LoggedSystem]: readonly Pattern[] } = {
  etcd: [
    ['role', /\b(?<self>[\da-f]{1,16}) became (?<role>follower|pre-candidate|candidate|leader) at term (?<term>\d+)/],
    [
      'names-leader',
      /\b(?<self>[\da-f]{1,16}) (?:elected leader|changed leader from \w+ to) (?<leader>\w+) at term (?<term>\d+)/,
    ],
    ['lost-leader', /\b(?<self>[\da-f]{1,16}) lost leader (?<leader>\w+) at term (?<term>\d+)/],
    ['starting', /etcd Version: |starting an etcd server/],
    ['started', /newRaft (?<self>[\da-f]{1,16}) \[/],
    ['stopped', /closed etcd server/],
  ],
  hashicorp: [
    ['role', /entering (?<role>follower|candidate|leader) state(?=$|[:"]| \(Leader| in term|\s+(?:\{|[\w-]+=))/i],
    ['role', /election won(?=$|[:.] t)/i, 'leader'],
    ['role', /cluster leadership acquired/, 'leader'],
    ['role', /cluster leadership lost|failed to contact quorum of nodes, stepping down/i, 'follower'],
    ['lost-leader', /heartbeat timeout (?:from \S+ )?reached, starting election/i],
    ['names-leader', /New leader elected(?:$|: (?:payload=)?(?<leader>\S+))/],
    ['starting', /(?:^|: )initial configuration(?:$|: index| \(index)/i],
    ['stopped', /(?:^|(?:server|consul|nomad): )shutting down server$/],
  ],
  zookeeper: [
    [
      'role',
      /(?:^|(?:[-:\]]|INFO|QuorumPeer) +)(?<role>LOOKING|FOLLOWING|LEADING|OBSERVING)(?:$| \(org\.| - LEADER ELECTION TOOK)/,
    ],
    ['role', /Peer state changed: (?<role>looking|following|leading|observing)(?<synced> - broadcast)?/],
    ['role', /New election\. My id = +(?<self>\d+)/, 'looking'],
    ['role', /(?<synced>Have quorum of supporters).*zxid: (?<term>0x[\da-f]+)[\da-f]{8}\b/, 'leader'],
    [
      'past-term',
      /my state:LOOKING; n\.sid:(?<leader>\d+), n\.state:LOOKING, n\.leader:\k<leader>, \S+ n\.peerEpoch:(?<term>0x[\da-f]+)/,
    ],
    ['starting', /Reading configuration from: |Starting quorum peer/],
  ],
};

const ZOOKEEPER_ROLES: { readonly [state: string]: LoggedRole } = {
  leading: 'leader',
  following: 'follower',
  observing: 'observer',
};
/** Every pattern has one of these words, and most lines have none. */
const KEYWORD = /lead|follow|candidate|looking|observing|election|quorum|etcd [sv]|newRaft|configuration|shutting/i;
const HEAD_LENGTH = 500;

export function readReport(line: Line): Report | null {
  const head = line.title.slice(0, HEAD_LENGTH);
  if (!KEYWORD.test(head)) return null;
  for (const system of Object.keys(PATTERNS) as LoggedSystem[]) {
    for (const [kind, pattern, fixedRole] of PATTERNS[system]) {
      const match = pattern.exec(head);
      if (match === null) continue;
      const { role: word, self, synced, ...groups } = match.groups ?? {};
      const { term, leader } = system === 'hashicorp' ? readArguments(line, groups['leader']) : groups;
      const role =
        word === undefined ? fixedRole : (ZOOKEEPER_ROLES[word.toLowerCase()] ?? (word.toLowerCase() as LoggedRole));
      return {
        system,
        kind,
        role,
        term: term === undefined ? null : Number(term),
        self: self ?? readWriter(line),
        leader,
        isSynced: synced !== undefined,
      };
    }
  }
  return null;
}

/** The message with some of its fields, as a text logger would have written them. */
function withFields({ title, fields }: Line, names: readonly string[]): string {
  const pairs = fields.filter(([name]) => names.includes(name)).map((field) => field.join('='));
  return [title.slice(0, HEAD_LENGTH), ...pairs].join(' ');
}

function readArguments(line: Line, leader: string | undefined): Record<'term' | 'leader', string | undefined> {
  const text = withFields(line, ['term', 'payload', 'leader', 'leader-address']);
  return {
    term: /\bterm(?:[= ]|": ?)(\d+)/.exec(text)?.[1],
    leader: leader ?? /(?: (?:payload|leader|leader-address)=|\(Leader: )"?(?!Node at)([\w[][^\s"]*)/.exec(text)?.[1],
  };
}

const WRITERS: readonly RegExp[] = [
  /local-member-id=(\w+)/,
  /(?:^|: |newRaft |starting member )([\da-f]{13,16}) (?:\[|became|is starting|received|has received|switched|stepped|elected|changed|lost|in cluster)/,
  /Node at (\S+) \[(?:Follower|Candidate|Leader)\]/,
  /(?:\bmyid[:=]|My id = +)(\d+)/,
];

/** The id of the server that wrote the line, if the line gives it. */
export function readWriter(line: Line): string | undefined {
  const text = withFields(line, ['local-member-id', 'myid', 'source', 'follower', 'node', 'leader']);
  return WRITERS.map((pattern) => pattern.exec(text)?.[1]).find((id) => id !== undefined);
}

/** The name that a server gives itself when it starts. The first member that joins a Consul server is that server. */
export function findOwnName(lines: readonly Line[]): string | undefined {
  let hasStarted = false;
  for (const line of lines) {
    const text = withFields(line, ['name', 'local-member-attributes', '@module']);
    hasStarted ||= /initial configuration/i.test(text);
    const match =
      /(?:(?:embed|etcdserver): name = |etcd server name=|(?:published |attributes=)\{Name:)(\S+)/.exec(text) ??
      (hasStarted && !text.includes('serf.wan') ? /EventMemberJoin: (\S+)/.exec(text) : null);
    if (match !== null) return match[1];
  }
  return undefined;
}
